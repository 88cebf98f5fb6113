package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PAYLOAD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REPLAY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SPEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SPREAD;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.common.workload.TraceParser;
import io.fizeau.bench.common.workload.TraceStatistics;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.OfferedRate;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The workload options of an experiment, beyond plain message sizes. Immutable.
 *
 * @param sizes the size distributions or the trace; each is a separate scenario.
 * @param samples the payload of all scenarios; empty for incompressible bytes.
 */
public record PlannedWorkload(List<PlannedSizes> sizes, Optional<TraceFile> trace, Optional<SamplePayload> samples) {
    /** The workload of an experiment with only plain message sizes. */
    public static final PlannedWorkload NONE = new PlannedWorkload(List.of(), Optional.empty(), Optional.empty());

    private static final MathContext RATE_PRECISION = new MathContext(6);

    /** Copies the list. */
    public PlannedWorkload {
        sizes = List.copyOf(sizes);
    }

    /** Reads the trace and the samples of an experiment, or throws an {@link ExperimentException}. A long trace takes seconds. */
    public static PlannedWorkload read(final Experiment experiment) {
        final Optional<TraceFile> trace = experiment.isDefault(REPLAY)
                ? Optional.empty()
                : Optional.of(ExperimentException.attributeTo(REPLAY.name(), () -> readTrace(experiment)));
        final List<Path> files = experiment.get(PAYLOAD).stream().map(Path::of).toList();
        final Optional<SamplePayload> samples = files.isEmpty()
                ? Optional.empty()
                : Optional.of(ExperimentException.attributeTo(PAYLOAD.name(), () -> SamplePayload.read(files)));
        return new PlannedWorkload(trace.map(PlannedSizes::of).stream().toList(), trace, samples);
    }

    private static TraceFile readTrace(final Experiment experiment) {
        final Path file = Path.of(experiment.get(REPLAY));
        final TraceFile recorded = TraceParser.parse(file, 0, OutputStream.nullOutputStream());
        if (!experiment.get(SPREAD)) {
            return recorded;
        }
        SPREAD.rejectIf(
                recorded.statistics().simultaneousFraction() == 0,
                "has no effect: all rows of " + file + " have different times");
        return TraceParser.parse(file, recorded.statistics().resolutionNs(), OutputStream.nullOutputStream());
    }

    /**
     * Returns a copy whose trace is the excerpt that the slowest row replays in a time. The trace's mean rate and duration are then
     * those of what is measured. Faster rows repeat the excerpt, so all rows send the same messages.
     */
    PlannedWorkload replayedWithin(final Duration time, final Experiment experiment) {
        RATES.rejectIf(
                experiment.get(RATES).stream()
                        .anyMatch(rate -> OfferedRate.parse(rate)
                                .filter(OfferedRate::hasSteps)
                                .isPresent()),
                "with steps cannot be combined with --replay: the trace sets the send times");
        final OptionalDouble minRate = experiment.get(RATES).stream()
                .mapToDouble(rate -> ExperimentException.attributeTo(RATES.name(), () -> Arrivals.parseRate(rate)))
                .min();
        final double minSpeed = experiment.get(SPEED).stream()
                .mapToDouble(PlannedWorkload::parseSpeed)
                .min()
                .orElse(1);
        final double timeNs = (double) time.toNanos();
        final TraceFile excerpt = ExperimentException.attributeTo(
                REPLAY.name(),
                () -> minRate.isPresent()
                        ? trace.orElseThrow().excerpt(Long.MAX_VALUE, Math.round(minRate.getAsDouble() * timeNs / 1e9))
                        : trace.orElseThrow().excerpt(Math.round(minSpeed * timeNs), Long.MAX_VALUE));
        return new PlannedWorkload(List.of(PlannedSizes.of(excerpt)), Optional.of(excerpt), samples);
    }

    /** Returns the offered rates: the selected ones, or else the trace's mean rate at each speed. */
    List<String> rates(final List<String> selectedRates, final List<String> speeds) {
        SPEED.rejectIf(
                !selectedRates.isEmpty() && !speeds.isEmpty(),
                "cannot be combined with --rates or a sweep, which scale the trace to a mean rate");
        if (trace.isEmpty() || !selectedRates.isEmpty()) {
            return selectedRates;
        }
        return speeds.isEmpty()
                ? List.of(rateAt("1"))
                : speeds.stream().map(this::rateAt).toList();
    }

    private static double parseSpeed(final String speed) {
        if (!speed.matches("\\d{1,9}(\\.\\d{1,9})?")) {
            throw new ExperimentException(SPEED.name(), "--speed " + speed + " is not a factor, such as 0.5 or 10");
        }
        return Double.parseDouble(speed);
    }

    private String rateAt(final String speed) {
        final TraceStatistics statistics = trace.orElseThrow().statistics();
        final double rate = parseSpeed(speed) * statistics.ratePerSecond();
        final String text = BigDecimal.valueOf(rate)
                .round(RATE_PRECISION)
                .stripTrailingZeros()
                .toPlainString();
        if (rate < Arrivals.MIN_RATE_PER_SECOND || rate > Arrivals.MAX_RATE_PER_SECOND) {
            throw new ExperimentException(
                    SPEED.name(),
                    "--speed " + speed + " gives " + text + " msg/s, but the rate must be from 0.001 to 10^9; the "
                            + statistics.rowCount() + " rows to replay have gaps of up to "
                            + NumberFormats.duration((double) statistics.maxGapNs()));
        }
        return text;
    }

    /** Returns whether a trace is replayed. */
    public boolean hasTrace() {
        return trace.isPresent();
    }

    /** Returns a copy with those values of {@code --sizes} that are distributions, unless a trace sets the sizes. */
    PlannedWorkload withDistributionsOf(final List<String> sizeValues) {
        return hasTrace()
                ? this
                : new PlannedWorkload(
                        sizeValues.stream()
                                .map(SizeDistribution::parse)
                                .filter(distribution ->
                                        distribution.singleSizeBytes().isEmpty())
                                .map(PlannedSizes::of)
                                .toList(),
                        trace,
                        samples);
    }

    /** Returns those values of {@code --sizes} that are one size for all messages, in bytes. */
    static List<String> singleSizes(final List<String> sizeValues) {
        final List<String> singleSizes = new ArrayList<>();
        for (final String text : sizeValues) {
            SizeDistribution.parse(text).singleSizeBytes().ifPresent(bytes -> singleSizes.add(String.valueOf(bytes)));
        }
        return singleSizes;
    }

    boolean isSupportedBy(final SelectedBenchmark benchmark) {
        return sizes.stream().allMatch(each -> each.isSupportedBy(benchmark))
                && (samples.isEmpty() || benchmark.has(Params.PAYLOAD));
    }
}
