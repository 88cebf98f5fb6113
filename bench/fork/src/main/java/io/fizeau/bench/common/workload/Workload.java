package io.fizeau.bench.common.workload;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.run.WorkloadLabel;
import java.util.Optional;

/**
 * The messages of a trial: their sizes, their payload and, for a trace, their send times. Immutable.
 *
 * @param sizes the lengths of requests and responses; empty if the server echoes messages of one length.
 * @param samples the source of the payloads; empty for incompressible bytes.
 */
public record Workload(Optional<MessageSizes> sizes, Optional<SamplePayload> samples) {
    /** The benchmark parameter with a size distribution or a trace's ID. */
    public static final String SIZES_PARAM = WorkloadLabel.WORKLOAD;

    /** The benchmark parameter with the ID of the sample files. */
    public static final String PAYLOAD_PARAM = WorkloadLabel.PAYLOAD;

    /** The default of {@link #SIZES_PARAM}: the parameter {@code messageBytes} is the length of all messages. */
    public static final String NO_SIZES = "none";

    /** The default of {@link #PAYLOAD_PARAM}. */
    public static final String RANDOM_PAYLOAD = "random";

    /** Echoed, incompressible messages of one length. */
    public static final Workload DEFAULT = new Workload(Optional.empty(), Optional.empty());

    /**
     * Returns the workload of a fork's parameters. Maps or reads the files that the coordinator provided.
     *
     * @throws TransportException if a parameter is malformed or a file is missing.
     */
    public static Workload ofParams(final String sizes, final String payload) {
        return new Workload(
                sizes.equals(NO_SIZES) ? Optional.empty() : Optional.of(parseSizes(sizes)),
                payload.equals(RANDOM_PAYLOAD) ? Optional.empty() : Optional.of(SamplePayload.installed(payload)));
    }

    private static MessageSizes parseSizes(final String sizes) {
        return sizes.startsWith(ReplayTrace.PARAM_PREFIX)
                ? ReplayTrace.map(
                        BenchProperties.replayFile()
                                .orElseThrow(() -> TransportException.badRequest(
                                        "this JVM has no trace: start it with 'fizeau run --replay FILE'")),
                        sizes)
                : SizeDistribution.parse(sizes);
    }

    /** Returns a copy with the sizes of a zero-based round; see {@link MessageSizes#inRound}. */
    public Workload inRound(final int round) {
        return new Workload(sizes.map(messageSizes -> messageSizes.inRound(round)), samples);
    }

    /** Returns the trace, if the workload replays one. */
    public Optional<ReplayTrace> trace() {
        return sizes.filter(ReplayTrace.class::isInstance).map(ReplayTrace.class::cast);
    }

    /** Returns whether all requests have one length, and all responses have one length. */
    public boolean hasConstantSizes() {
        return sizes.map(messageSizes -> messageSizes.bounds().isConstant()).orElse(true);
    }

    /** Returns a new source of messages up to the given length, including the header. */
    public MessageSource newSource(final int maxMessageBytes) {
        return samples.map(payload -> payload.newSource(maxMessageBytes))
                .orElseGet(() -> new RandomMessage(maxMessageBytes, BenchmarkFrame.HEADER_BYTES));
    }
}
