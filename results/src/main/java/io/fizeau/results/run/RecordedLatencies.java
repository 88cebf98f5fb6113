package io.fizeau.results.run;

import io.fizeau.results.migration.RunMigration;
import io.fizeau.results.suite.SizeClass;
import io.fizeau.results.suite.StepMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The latencies in the histogram logs of one fork. Logs are read lazily, because most are never needed. Thread-safe.
 */
public final class RecordedLatencies {
    /** The instance for a fork without logs. */
    static final RecordedLatencies NONE =
            new RecordedLatencies(Map.of(), Optional.empty(), Optional.empty(), Optional.empty(), "", 0);

    private static final Pattern JMH_FILE = Pattern.compile("jmh/([^/]+)\\.json$");
    private static final String SUFFIX = ".hlog";
    /** The estimated heap size of a {@link RunFile}, excluding its names. */
    private static final long HANDLE_BYTES = 128;

    private static final long BOXED_BYTES = 32;
    private static final long CSV_HEAP_PER_BYTE = 12;
    private static final int MAX_CSV_LINES = 1 << 18;

    private final Map<String, RunFile> logs;
    private final Optional<RunFile> timelineFile;
    private final Optional<RunFile> sequenceFile;
    private final Optional<RunFile> linkFile;
    private final String benchmark;
    private final int intervalCount;
    private final Map<String, HistogramLog> cache = new ConcurrentHashMap<>();
    private final Map<DisturbanceKind, List<Long>> disturbancesNs = new EnumMap<>(DisturbanceKind.class);

    private RecordedLatencies(
            final Map<String, RunFile> logs,
            final Optional<RunFile> timelineFile,
            final Optional<RunFile> sequenceFile,
            final Optional<RunFile> linkFile,
            final String benchmark,
            final int intervalCount) {
        this.timelineFile = timelineFile;
        this.sequenceFile = sequenceFile;
        this.linkFile = linkFile;
        this.logs = logs;
        this.benchmark = benchmark;
        this.intervalCount = intervalCount;
    }

    /**
     * Finds the logs of a fork, whose names start with the same number as its result file.
     *
     * @param storedBenchmark the name of the benchmark in the logs.
     * @param intervalCount the number of intervals in a complete log.
     */
    static RecordedLatencies of(
            final RunFiles files,
            final ForkEntry fork,
            final String storedBenchmark,
            final RunMigration migration,
            final int intervalCount) {
        final String prefix = JMH_FILE.matcher(fork.file()).replaceFirst("histograms/$1-");
        final Map<String, RunFile> logs = new HashMap<>();
        for (final RunFile log : files.list(prefix)) {
            final String fileSuffix = log.name().substring(prefix.length());
            if (fileSuffix.endsWith(SUFFIX)) {
                files.budget().reserve(HANDLE_BYTES + log.toString().length());
                final String label = fileSuffix.substring(0, fileSuffix.length() - SUFFIX.length());
                logs.put(migration.label(label), log);
            }
        }
        return new RecordedLatencies(
                Map.copyOf(logs),
                Optional.of(prefix + TimelineBin.FILE_SUFFIX)
                        .filter(files::contains)
                        .map(files::file),
                Optional.of(prefix + SequenceEvent.FILE_SUFFIX)
                        .filter(files::contains)
                        .map(files::file),
                Optional.of(prefix + LinkSample.FILE_SUFFIX)
                        .filter(files::contains)
                        .map(files::file),
                storedBenchmark,
                intervalCount);
    }

    /** Returns the histogram logs by latency name, such as {@code service}. The map is immutable and unordered. */
    public Map<String, RunFile> logs() {
        return logs;
    }

    /** Returns whether this is a fork of a run folder that has none of the fork's logs. */
    public boolean lacksAllLogs() {
        return logs.isEmpty() && !benchmark.isEmpty();
    }

    /**
     * Returns the samples of a latency such as {@code service}, in nanoseconds; empty if its log is missing or
     * unusable.
     */
    public Samples samples(final String latencyName) {
        return log(latencyName).samples();
    }

    /** Returns the content of a latency's log, which is read once. */
    public HistogramLog log(final String latencyName) {
        final RunFile file = logs.get(latencyName);
        return file == null
                ? HistogramLog.unusable("does not exist")
                : cache.computeIfAbsent(latencyName, name -> read(name, file));
    }

    /** Returns whether the fork recorded its latency over time. */
    public boolean hasTimeline() {
        return timelineFile.isPresent();
    }

    /**
     * Reads the fork's latency over time, in chronological order.
     *
     * @throws CorruptLogException if the file is missing or unusable.
     */
    public List<TimelineBin> timeline() throws CorruptLogException {
        return TimelineBin.parse(csvLines(timelineFile));
    }

    /** Returns the durations of the disturbances of a kind; none without a usable timeline. */
    public synchronized List<Long> disturbancesNs(final DisturbanceKind kind) {
        if (disturbancesNs.isEmpty()) {
            Stream.of(DisturbanceKind.values()).forEach(each -> disturbancesNs.put(each, new ArrayList<>()));
            try {
                final List<String> lines = csvLines(timelineFile);
                final RunMemoryBudget budget = timelineFile.orElseThrow().budget();
                // Only the durations are retained.
                budget.release(CSV_HEAP_PER_BYTE
                        * lines.stream().mapToLong(String::length).sum());
                for (final TimelineBin bin : TimelineBin.parse(lines)) {
                    bin.disturbancesNs().forEach((each, durationsNs) -> {
                        budget.reserve(BOXED_BYTES * durationsNs.size());
                        Objects.requireNonNull(disturbancesNs.get(each)).addAll(durationsNs);
                    });
                }
            } catch (final CorruptLogException ignored) {
                return List.of(); // the report prints the error
            }
        }
        return List.copyOf(disturbancesNs.getOrDefault(kind, List.of()));
    }

    /** Returns whether the fork recorded the packets and responses around a loss. */
    public boolean hasSequence() {
        return sequenceFile.isPresent();
    }

    /**
     * Reads the packets and responses around a loss, in chronological order.
     *
     * @throws CorruptLogException if the file is missing or unusable.
     */
    public List<SequenceEvent> sequence() throws CorruptLogException {
        final List<SequenceEvent> events = new ArrayList<>();
        final List<String> lines = csvLines(sequenceFile);
        if (!lines.get(0).equals(SequenceEvent.CSV_HEADER)) {
            throw new CorruptLogException("has an unknown header");
        }
        for (final String line : lines.subList(1, lines.size())) {
            events.add(SequenceEvent.parse(line));
        }
        events.sort(Comparator.comparingLong(SequenceEvent::timeUs));
        return events;
    }

    /**
     * Reads the course of a stream over a changing rate, in chronological order; empty if the fork has none.
     *
     * @throws CorruptLogException if the file is unusable.
     */
    public List<LinkSample> linkSamples() throws CorruptLogException {
        final List<String> lines = linkFile.isEmpty() ? List.of(LinkSample.CSV_HEADER) : csvLines(linkFile);
        if (!lines.get(0).equals(LinkSample.CSV_HEADER)) {
            throw new CorruptLogException("has an unknown header");
        }
        final TreeMap<Long, LinkSample> samples = new TreeMap<>();
        for (final String line : lines.subList(1, lines.size())) {
            final LinkSample sample = LinkSample.parse(line);
            samples.merge(sample.endMs(), sample, LinkSample::plus);
        }
        return List.copyOf(samples.tailMap(1L).values());
    }

    private static List<String> csvLines(final Optional<RunFile> csvFile) throws CorruptLogException {
        final RunFile file = csvFile.orElseThrow(() -> new CorruptLogException("does not exist"));
        try {
            final byte[] bytes = file.readAllBytes();
            file.budget().reserve(CSV_HEAP_PER_BYTE * bytes.length);
            final List<String> lines = new String(bytes, StandardCharsets.US_ASCII)
                    .lines()
                    .limit(MAX_CSV_LINES)
                    .toList();
            if (lines.isEmpty()) {
                throw new CorruptLogException("has an unknown header");
            }
            return lines;
        } catch (final IOException e) {
            throw new CorruptLogException("cannot be read", e);
        }
    }

    private HistogramLog read(final String latencyName, final RunFile file) {
        // An iteration without messages of a size class or a step has no interval.
        final boolean isSparse =
                latencyName.startsWith(SizeClass.ID_PREFIX) || latencyName.startsWith(StepMetrics.ID_PREFIX);
        try {
            final HistogramLog log = HistogramLog.read(file, benchmark, isSparse ? 0 : intervalCount);
            file.budget().reserve(log.heapBytes());
            return log;
        } catch (final CorruptLogException e) {
            return HistogramLog.unusable(String.valueOf(e.getMessage()));
        }
    }
}
