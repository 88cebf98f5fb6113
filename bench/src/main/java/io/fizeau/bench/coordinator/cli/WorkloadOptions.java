package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.common.workload.TraceParser;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedSizes;
import io.fizeau.bench.coordinator.plan.PlannedWorkload;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options that describe the messages of an experiment. Written by picocli and by {@link ExperimentFile}, and then
 * resolved by {@link #load}.
 */
final class WorkloadOptions {
    private static final String REPLAY = "replay";
    private static final String SPEED = "speed";
    private static final String PAYLOAD = "payload";
    private static final String REDACTED = "<file>";

    /** The time up to which a fork is extended to cover a whole trace. */
    private static final Duration MAX_DEFAULT_REPLAY_TIME = Duration.ofSeconds(30);

    private static final long SLOW_TRACE_BYTES = 32 << 20;
    private static final MathContext RATE_PRECISION = new MathContext(6);

    @Option(
            names = "--sizes",
            split = ",",
            paramLabel = "SIZE",
            description = "the message sizes in bytes: 256, REQUEST/RESPONSE as in 200/4KiB, a range as in"
                    + " 200/1KiB-16KiB, or a mix as in 64@90%%+64KiB@10%%")
    private List<String> sizes = new ArrayList<>();

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description = "replay a CSV trace with the columns time (s), request size and response size")
    private String replay = "";

    @Option(
            names = "--speed",
            order = 1,
            split = ",",
            paramLabel = "FACTOR",
            description = "the speeds of --replay, such as 1,10; default: 1, the recorded speed")
    private List<String> speeds = new ArrayList<>();

    @Option(
            names = "--payload",
            split = ",",
            paramLabel = "PATH",
            description = "sample files or directories whose content fills the messages; default: random bytes")
    private List<String> payload = new ArrayList<>();

    // Written by load.
    private final List<Integer> singleSizesBytes = new ArrayList<>();
    private Optional<TraceFile> trace = Optional.empty();
    private PlannedWorkload workload = PlannedWorkload.NONE;

    /**
     * Validates the options, and reads the trace and the samples.
     *
     * @param progress receives a line before a long trace is read.
     */
    void load(final PrintStream progress) {
        if (!replay.isEmpty() && !sizes.isEmpty()) {
            throw new ExperimentException(
                    "sizes", "--sizes cannot be combined with --replay: the trace sets the sizes");
        }
        if (replay.isEmpty() && !speeds.isEmpty()) {
            throw new ExperimentException(SPEED, "--speed has no effect without --replay");
        }
        final List<PlannedSizes> plannedSizes = new ArrayList<>();
        for (final String text : sizes) {
            final SizeDistribution distribution =
                    ExperimentException.attributeTo("sizes", () -> SizeDistribution.parse(text));
            distribution
                    .singleSizeBytes()
                    .ifPresentOrElse(singleSizesBytes::add, () -> plannedSizes.add(PlannedSizes.of(distribution)));
        }
        if (!replay.isEmpty()) {
            if (Path.of(replay).toFile().length() > SLOW_TRACE_BYTES) {
                progress.println("Reading the trace " + replay);
            }
            trace = Optional.of(ExperimentException.attributeTo(
                    REPLAY, () -> TraceParser.parse(Path.of(replay), OutputStream.nullOutputStream())));
            plannedSizes.add(PlannedSizes.of(trace.get()));
        }
        workload = new PlannedWorkload(
                plannedSizes,
                payload.isEmpty()
                        ? Optional.empty()
                        : Optional.of(ExperimentException.attributeTo(
                                PAYLOAD,
                                () -> SamplePayload.read(
                                        payload.stream().map(Path::of).toList()))));
    }

    /** Returns the values of {@code --sizes} that are one size for all messages. */
    List<Integer> singleSizesBytes() {
        return singleSizesBytes;
    }

    PlannedWorkload workload() {
        return workload;
    }

    Optional<TraceFile> trace() {
        return trace;
    }

    /** Returns the offered rates: the selected ones, or else the trace's mean rate at each speed. */
    List<String> rates(final List<String> selectedRates) {
        if (!selectedRates.isEmpty() && !speeds.isEmpty()) {
            throw new ExperimentException(
                    SPEED, "--speed cannot be combined with --rates or a sweep, which scale the trace to a mean rate");
        }
        if (trace.isEmpty() || !selectedRates.isEmpty()) {
            return selectedRates;
        }
        return (speeds.isEmpty() ? List.of("1") : speeds)
                .stream().map(this::rateAt).toList();
    }

    private String rateAt(final String speed) {
        if (!speed.matches("\\d{1,9}(\\.\\d{1,9})?")) {
            throw new ExperimentException(SPEED, "--speed " + speed + " is not a factor, such as 0.5 or 10");
        }
        final double rate =
                Double.parseDouble(speed) * trace.orElseThrow().statistics().ratePerSecond();
        final String text = BigDecimal.valueOf(rate)
                .round(RATE_PRECISION)
                .stripTrailingZeros()
                .toPlainString();
        if (rate < Arrivals.MIN_RATE_PER_SECOND || rate > Arrivals.MAX_RATE_PER_SECOND) {
            throw new ExperimentException(
                    SPEED, "--speed " + speed + " gives " + text + " msg/s, but the rate must be from 0.001 to 10^9");
        }
        return text;
    }

    /** Returns JMH's arguments, preceded by a measurement time that covers the trace if the profile's is too short. */
    List<String> withReplayTime(
            final List<String> jmhArguments,
            final List<String> rates,
            final Profile profile,
            final List<String> suites) {
        final Duration profileTime = Suites.installed().stream()
                .filter(suite -> suites.contains(suite.label()) || suites.contains(suite.benchmark()))
                .map(profile::measurementTime)
                .max(Duration::compareTo)
                .orElse(profile.measurementTime(Suites.OPEN_LOOP));
        final long replayMs = trace.stream()
                .flatMap(file -> rates.stream().map(rate -> replayTime(file, rate)))
                .mapToLong(time -> Math.min(time.toMillis(), MAX_DEFAULT_REPLAY_TIME.toMillis()))
                .max()
                .orElse(0);
        return replayMs > profileTime.toMillis()
                ? Stream.concat(Stream.of("-r", replayMs + "ms"), jmhArguments.stream())
                        .toList()
                : jmhArguments;
    }

    /** Returns the duration of one pass over a trace, rounded up to milliseconds. */
    private static Duration replayTime(final TraceFile file, final String rate) {
        final double ratePerSecond = ExperimentException.attributeTo("rates", () -> Arrivals.parseRate(rate));
        return Duration.ofMillis((long) Math.ceil(1_000 * file.statistics().rowCount() / ratePerSecond));
    }

    /** Returns the lines of the plan that describe the trace and the samples. */
    List<String> describe() {
        final List<String> lines = new ArrayList<>();
        trace.ifPresent(file -> {
            final double ratePerSecond = file.statistics().ratePerSecond();
            lines.add("Trace " + file.id() + ": " + file.statistics().rowCount() + " rows in "
                    + NumberFormats.duration(1e9 * file.statistics().rowCount() / ratePerSecond) + " ("
                    + NumberFormats.count(ratePerSecond) + " msg/s), max gap "
                    + NumberFormats.duration((double) file.statistics().maxGapNs()) + ", max message "
                    + file.statistics().bounds().maxBytes() + " B");
            if (file.paddedRowCount() > 0) {
                lines.add("Note: sizes below the header's " + BenchmarkFrame.HEADER_BYTES + " B are padded in "
                        + NumberFormats.pluralize(file.paddedRowCount(), "row"));
            }
        });
        workload.samples()
                .ifPresent(samples -> lines.add("Samples " + samples.id() + ": " + samples.lengthBytes() + " B"));
        return lines;
    }

    /** Returns a line of the plan for each rate at which a suite's fork covers only part of the trace. */
    List<String> coverageNotes(final Experiment experiment, final Suite suite) {
        final List<String> rates = experiment.rates();
        final Duration iterationTime = Duration.ofMillis(
                experiment.jmh().measurementTime(experiment.profile(), suite).convertTo(TimeUnit.MILLISECONDS));
        return trace.stream()
                .flatMap(file -> rates.stream().map(rate -> replayTime(file, rate)))
                .filter(time -> time.compareTo(iterationTime) > 0)
                .map(time -> "Note: a fork replays the first "
                        + NumberFormats.duration((double) iterationTime.toNanos())
                        + " of " + NumberFormats.duration((double) time.toNanos()) + "; to replay all, add '-- -r "
                        + time.plusMillis(999).toSeconds() + "s' or raise --speed")
                .toList();
    }

    /** Returns the keys of an experiment file that name files: as absolute paths, or redacted. */
    Map<String, Object> fileKeys(final boolean isRedacted) {
        final Map<String, Object> keys = new HashMap<>();
        trace.ifPresent(file -> keys.put(REPLAY, storedPath(replay, isRedacted)));
        keys.put(
                PAYLOAD,
                payload.stream().map(path -> storedPath(path, isRedacted)).toList());
        return keys;
    }

    /** Returns the keys of an experiment file for a host that has copies of the trace and the samples. */
    static Map<String, Object> fileKeys(final Optional<Path> traceCopy, final Optional<Path> samplesCopy) {
        final Map<String, Object> keys = new HashMap<>();
        traceCopy.ifPresent(file -> keys.put(REPLAY, file.toString()));
        samplesCopy.ifPresent(file -> keys.put(PAYLOAD, List.of(file.toString())));
        return keys;
    }

    private static String storedPath(final String path, final boolean isRedacted) {
        return isRedacted
                ? REDACTED
                : Path.of(path).toAbsolutePath().normalize().toString();
    }

    /** Returns a command line without the names of the trace and the samples. */
    static List<String> redact(final List<String> commandLine) {
        final List<String> arguments = new ArrayList<>(commandLine);
        for (int i = 0; i < arguments.size(); i++) {
            final boolean isValue = i > 0 && commandLine.get(i - 1).matches("--(replay|payload)");
            arguments.set(
                    i, isValue ? REDACTED : arguments.get(i).replaceFirst("^(--(replay|payload)=).*", "$1" + REDACTED));
        }
        return arguments;
    }
}
