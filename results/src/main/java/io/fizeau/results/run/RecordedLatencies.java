package io.fizeau.results.run;

import io.fizeau.results.run.JmhResult.Metric;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/**
 * Every latency that one fork recorded, out of its histogram logs. A log is read when it is first asked for, because most forks are
 * never asked. Safe for several threads.
 */
public final class RecordedLatencies {
    /** Of a fork without logs. */
    static final RecordedLatencies NONE = new RecordedLatencies(Map.of(), "", 0);

    private static final Pattern JMH_FILE = Pattern.compile("jmh/([^/]+)\\.json$");
    private static final String SUFFIX = ".hlog";
    /** The estimated heap of a handle, without its names. */
    private static final long HANDLE_BYTES = 128;

    private final Map<String, RunFile> logs;
    private final String benchmark;
    private final int iterations;
    private final Map<String, Samples> read = new ConcurrentHashMap<>();

    private RecordedLatencies(final Map<String, RunFile> logs, final String benchmark, final int iterations) {
        this.logs = logs;
        this.benchmark = benchmark;
        this.iterations = iterations;
    }

    /** The logs of a fork are beside its file, and begin with the same number. */
    static RecordedLatencies of(final RunFiles files, final ForkEntry fork, final JmhResult result) {
        final String prefix = JMH_FILE.matcher(fork.file()).replaceFirst("histograms/$1-");
        final Map<String, RunFile> logs = new HashMap<>();
        for (final RunFile log : files.list(prefix)) {
            final String rest = log.name().substring(prefix.length());
            if (rest.endsWith(SUFFIX)) {
                files.budget().reserve(HANDLE_BYTES + log.toString().length());
                logs.put(rest.substring(0, rest.length() - SUFFIX.length()), log);
            }
        }
        // A time-sliced fork logs one interval for many iterations, together with the client's CPU time.
        final Metric intervals = result.secondary(Slices.DURATION)
                .flatMap(sliced -> result.secondary("client:cpu.norm"))
                .orElse(result.primary());
        return new RecordedLatencies(
                Map.copyOf(logs),
                fork.key().benchmark(),
                intervals.forks().isEmpty()
                        ? 0
                        : intervals.forks().get(0).iterations().size());
    }

    /** Returns the histogram logs by latency name, such as {@code service}. The map is immutable and unordered. */
    public Map<String, RunFile> logs() {
        return logs;
    }

    /**
     * {@return all values of a latency, in nanoseconds; none where there is no log, or one that cannot be used}
     *
     * @param latency such as {@code service}.
     */
    public Samples of(final String latency) {
        return benchmark.isEmpty() ? Samples.NONE : read.computeIfAbsent(latency, this::read);
    }

    /**
     * {@return all values of a latency as its log has them}
     *
     * @throws HistogramLog.BrokenLogException if there is no log, or one that cannot be used.
     */
    public Histogram histogram(final String latency) throws HistogramLog.BrokenLogException {
        final RunFile log = logs.get(latency);
        if (log == null) {
            throw new HistogramLog.BrokenLogException("does not exist");
        }
        // An iteration in which a loss hit no message has no interval.
        return HistogramLog.read(log, benchmark, latency.startsWith("hit.") ? 0 : iterations);
    }

    private Samples read(final String latency) {
        final RunFile log = logs.get(latency);
        if (log == null) {
            return Samples.NONE;
        }
        try {
            final Samples.Builder samples = new Samples.Builder();
            histogram(latency)
                    .recordedValues()
                    .forEach(value ->
                            samples.add((double) value.getValueIteratedTo(), value.getCountAddedInThisIterationStep()));
            final Samples built = samples.build();
            log.budget().reserve(built.heapBytes());
            return built;
        } catch (final HistogramLog.BrokenLogException ignored) {
            // The curves name it; here the fork's largest value stands in.
            return Samples.NONE;
        }
    }
}
