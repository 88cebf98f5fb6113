package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.common.workload.TraceParser;
import io.fizeau.bench.common.workload.TraceStatistics;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedSizes;
import io.fizeau.bench.coordinator.plan.PlannedWorkload;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.document.NumberFormats;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/**
 * The options that describe the messages of an experiment. Written by picocli and by {@link ExperimentFile}, and then
 * resolved by {@link #load}.
 */
final class WorkloadOptions {
    private static final String REPLAY = "replay";
    private static final String SPEED = "speed";
    private static final String SPREAD = "spread";
    private static final String PAYLOAD = "payload";
    private static final String REDACTED = "<file>";

    private static final long SLOW_TRACE_BYTES = 32 << 20;
    private static final long SECOND_NS = 1_000_000_000;
    private static final long LONG_TRACE_NS = 600 * SECOND_NS;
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
            names = "--spread",
            order = 1,
            description =
                    "spread the rows of --replay that have equal times evenly over the resolution of its timestamps")
    private boolean isSpread;

    @Option(
            names = "--payload",
            split = ",",
            paramLabel = "PATH",
            description = "sample files or directories whose content fills the messages; default: random bytes")
    private List<String> payload = new ArrayList<>();

    // Written by load.
    private Optional<TraceFile> trace = Optional.empty();
    private PlannedWorkload workload = PlannedWorkload.NONE;

    /**
     * Validates the options, and reads the trace and the samples.
     *
     * @param progress receives a line before a long trace is read.
     */
    void load(final PrintStream progress) {
        if (replay.isEmpty() && (!speeds.isEmpty() || isSpread)) {
            final String key = isSpread ? SPREAD : SPEED;
            throw new ExperimentException(key, "--" + key + " has no effect without --replay");
        }
        final List<PlannedSizes> plannedSizes = new ArrayList<>();
        if (!replay.isEmpty()) {
            if (Path.of(replay).toFile().length() > SLOW_TRACE_BYTES) {
                progress.println("Reading the trace " + replay);
            }
            trace = Optional.of(isSpread ? spread(readTrace(0).statistics()) : readTrace(0));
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

    private TraceFile readTrace(final long spreadNs) {
        return ExperimentException.attributeTo(
                REPLAY, () -> TraceParser.parse(Path.of(replay), spreadNs, OutputStream.nullOutputStream()));
    }

    private TraceFile spread(final TraceStatistics recorded) {
        if (recorded.simultaneousFraction() == 0) {
            throw new ExperimentException(
                    SPREAD, "--spread has no effect: all rows of " + replay + " have different times");
        }
        return readTrace(recorded.resolutionNs());
    }

    /** Returns the lines of the plan that question the resolution or the unit of a trace's times. */
    private List<String> timestampNotes(final TraceStatistics statistics) {
        final List<String> notes = new ArrayList<>();
        if (statistics.isCoarse()) {
            notes.add("Warning: the timestamps have a resolution of "
                    + NumberFormats.duration((double) statistics.resolutionNs()) + ", so "
                    + NumberFormats.percent(statistics.simultaneousFraction())
                    + " of the rows are sent in bursts; --spread distributes them");
        }
        if (speeds.isEmpty()
                && statistics.durationNs() >= LONG_TRACE_NS
                && (statistics.resolutionNs() % SECOND_NS == 0 || statistics.ratePerSecond() < 1)) {
            notes.add("Note: times are read as seconds; if they are milliseconds, add --speed 1000");
        }
        return notes;
    }

    boolean selectsAnything() {
        return !sizes.isEmpty() || !replay.isEmpty() || !payload.isEmpty();
    }

    List<String> sizes() {
        return sizes;
    }

    /** Returns the trace and the samples. */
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

    /** Returns the lines of the plan that describe the trace and the samples. */
    List<String> describe() {
        final List<String> lines = new ArrayList<>();
        trace.ifPresent(file -> {
            final double ratePerSecond = file.statistics().ratePerSecond();
            lines.add("Trace " + file.id() + ": " + file.statistics().rowCount() + " rows in "
                    + NumberFormats.duration(file.statistics().durationNs()) + " ("
                    + NumberFormats.count(ratePerSecond) + " msg/s), max gap "
                    + NumberFormats.duration((double) file.statistics().maxGapNs()) + ", max message "
                    + file.statistics().bounds().maxBytes() + " B");
            lines.addAll(timestampNotes(file.statistics()));
            if (file.paddedRowCount() > 0) {
                lines.add("Note: sizes below the header's " + BenchmarkFrame.HEADER_BYTES + " B are padded in "
                        + NumberFormats.pluralize(file.paddedRowCount(), "row"));
            }
        });
        workload.samples()
                .ifPresent(samples -> lines.add("Samples " + samples.id() + ": " + samples.lengthBytes() + " B"));
        return lines;
    }

    /** Returns a line of the plan for each rate at which a fork covers only part of the trace. */
    List<String> coverageNotes(final RunPlan plan) {
        final Set<String> notes = new LinkedHashSet<>();
        for (final PlannedSizes traceSizes : workload.sizes()) {
            for (final PlannedRow row : plan.rows()) {
                final Duration time = traceSizes.replayTime(
                        Objects.requireNonNull(row.params().get("rate")));
                final long iterationNs = plan.jmh(row).measurementTime().convertTo(TimeUnit.NANOSECONDS);
                if (time.toNanos() > iterationNs) {
                    notes.add("Note: a fork replays the first " + NumberFormats.duration((double) iterationNs) + " of "
                            + NumberFormats.duration((double) time.toNanos()) + "; to replay all, add '-- -r "
                            + time.plusMillis(999).toSeconds() + "s' or raise --speed");
                }
            }
        }
        return List.copyOf(notes);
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
