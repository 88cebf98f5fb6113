package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.layer.BatchLayer;
import java.util.List;

/** Rejects a workload that a suite, a server or a transport cannot measure. Throws {@link ExperimentException}. */
record WorkloadValidation(SuiteRequest request) {
    /** Returns the error for a suite of which no benchmark can send its workload. */
    static ExperimentException unsupported(final List<SelectedBenchmark> benchmarks) {
        final PlannedWorkload workload = benchmarks.get(0).workload();
        final String suite = " does not apply to suite " + benchmarks.get(0).suiteName();
        for (final PlannedSizes sizes : workload.sizes()) {
            if (benchmarks.stream().noneMatch(sizes::isSupportedBy)) {
                return new ExperimentException(
                        sizes.key(),
                        sizes.option()
                                + suite
                                + (sizes.isTrace()
                                        ? ": use --suites openloop"
                                        : ", which has one message size: use --suites openloop, or 'fizeau run --suites roundtrip'"));
            }
        }
        return new ExperimentException(
                "payload",
                "--payload" + suite + ": use --suites openloop, or 'fizeau run --suites roundtrip,throughput'");
    }

    /** Checks a benchmark's workload against the other options. */
    void checkOptions(final SelectedBenchmark benchmark) {
        final PlannedWorkload workload = benchmark.workload();
        for (final String param : List.of(Params.ARRIVALS, Params.SEED)) {
            if (workload.hasTrace() && benchmark.selection(param).isPresent()) {
                throw new ExperimentException(
                        "replay", param + " cannot be combined with --replay: the trace sets the send times");
            }
        }
        if (workload.samples().isEmpty()) {
            return;
        }
        if (benchmark.selection(Params.DATA).isPresent()) {
            throw new ExperimentException("payload", "-p data cannot be combined with --payload, which replaces it");
        }
        if (request.server().isExternal()
                && workload.sizes().stream().anyMatch(sizes -> !sizes.bounds().isEcho())) {
            throw new ExperimentException(
                    "payload",
                    "--payload with separate response sizes cannot be combined with --server "
                            + request.server().text() + ", which does not have the samples: use --hosts");
        }
    }

    /** Checks that the samples neither repeat within a row's message or batch, nor are displaced by the header. */
    void checkSamples(final PlannedRow row, final ConfiguredTransport transport, final Transports registry) {
        final SamplePayload samples = request.workload().samples().orElse(null);
        if (samples == null) {
            return;
        }
        final int payloadBytes =
                Integer.parseInt(row.params().getOrDefault(Params.MESSAGE_BYTES, "0")) - BenchmarkFrame.HEADER_BYTES;
        if (payloadBytes <= 0) {
            throw new ExperimentException(
                    "payload",
                    "--payload has no effect on messages of " + BenchmarkFrame.HEADER_BYTES
                            + " B, which hold only the header: select larger ones with --sizes");
        }
        final int minBytes = Math.max(payloadBytes, batchBytes(transport, registry));
        if (samples.lengthBytes() < minBytes) {
            throw new ExperimentException(
                    "payload",
                    "--payload has " + samples.lengthBytes() + " bytes, but a message or batch of "
                            + transport.spec().text() + " holds up to " + minBytes
                            + ": repeated samples would inflate the compression ratio; add samples");
        }
    }

    private static int batchBytes(final ConfiguredTransport transport, final Transports registry) {
        int maxBytes = 0;
        for (final SpecPart part : transport.spec().layers()) {
            if (registry.layers().get(part.name()) instanceof BatchLayer layer) {
                maxBytes = Math.max(
                        maxBytes,
                        Settings.of(part.name(), layer.options(), part.options())
                                .get(BatchLayer.BYTES));
            }
        }
        return maxBytes;
    }
}
