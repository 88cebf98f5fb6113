package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.results.document.Figures;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Lines that stay, for logs and pipes: one for each fork, and an occasional table. Used by one thread. */
public final class PlainProgress implements Progress {
    /** A long first round shows a table after this much time in forks. */
    private static final Duration FIRST_TABLE = Duration.ofSeconds(25);

    private final PrintStream out;
    private final InterimTable table;
    private final TimeLeft timeLeft;
    private int rounds;
    private int round;
    private boolean isLineOpen;
    private boolean hasShownTable;

    /**
     * Creates it.
     *
     * @param out where lines go.
     * @param clockNs the time in nanoseconds.
     */
    public PlainProgress(final PrintStream out, final RunPlan plan, final LongSupplier clockNs) {
        this.out = out;
        this.table = new InterimTable(plan.rows());
        this.timeLeft = new TimeLeft(plan, clockNs);
        this.rounds = plan.rounds();
    }

    @Override
    public void onStep(final String what) {
        out.println(what + " ...");
    }

    @Override
    public void onNote(final String line) {
        out.println(line);
    }

    @Override
    public void onFork(final int index, final int round, final Row fork) {
        beforeStart(round);
        openLine(fork);
        timeLeft.onForkStart();
    }

    @Override
    public void onGroup(final int round, final List<Row> rows) {
        beforeStart(round);
        out.println(prefix() + Progress.groupName(rows) + " ...");
        timeLeft.onStart(rows.size());
    }

    private void beforeStart(final int newRound) {
        round = newRound;
        if (!hasShownTable && timeLeft.spentNs >= FIRST_TABLE.toNanos()) {
            printTable();
        }
    }

    private String prefix() {
        return "[" + (timeLeft.finished() + 1) + '/' + timeLeft.forks() + ", round " + (round + 1) + '/' + rounds + ", "
                + TimeLeft.format(timeLeft.left()) + " left] ";
    }

    private void openLine(final Row fork) {
        out.print(prefix() + fork + " ... ");
        isLineOpen = true;
    }

    private void closeLine(final Row fork, final String result) {
        out.println(isLineOpen ? result : "  " + fork + ": " + result);
        isLineOpen = false;
        timeLeft.onForkEnd();
    }

    @Override
    public void onResult(final Row fork, final String metric, final double value, final String unit) {
        table.add(fork, value, unit);
        closeLine(fork, InterimTable.format(value, unit) + " (" + metric + ')');
    }

    @Override
    public void onFailure(final Row fork, final String reason) {
        table.addFailure(fork);
        closeLine(fork, "FAILED: " + reason);
    }

    @Override
    public void onEstimates(final List<String> estimates, final int rounds, final int forks) {
        this.rounds = rounds;
        timeLeft.replan(forks);
        estimates.forEach(out::println);
    }

    @Override
    public void onRound(final int round) {
        // After rounds 1, 2, 4, 8 and so on, unless the result follows at once.
        if (Integer.bitCount(round + 1) == 1 && (round == 0 || round + 1 < rounds)) {
            printTable();
        }
    }

    private void printTable() {
        hasShownTable = true;
        out.println();
        table.lines().forEach(out::println);
        out.println();
    }

    /** The geometric means over the forks so far, one line for each transport and variant. Used by one thread at a time. */
    static final class InterimTable {
        private static final String TITLE = "so far (forks)";
        private static final int MOST_COLUMNS = 120;

        private final Set<String> measures = new LinkedHashSet<>();
        private final Map<Row, List<Double>> values = new LinkedHashMap<>();
        private final Map<Row, String> units = new LinkedHashMap<>();
        private final Map<Row, Integer> failures = new LinkedHashMap<>();
        private final Map<String, Map<String, Row>> forks = new LinkedHashMap<>();

        InterimTable(final Collection<Row> all) {
            for (final Row fork : all) {
                measures.add(fork.measure());
                forks.computeIfAbsent(fork.subject(), name -> new LinkedHashMap<>())
                        .put(fork.measure(), fork);
            }
        }

        void add(final Row fork, final double value, final String unit) {
            values.computeIfAbsent(fork, any -> new ArrayList<>()).add(value);
            units.put(fork, unit);
        }

        void addFailure(final Row fork) {
            failures.merge(fork, 1, Integer::sum);
        }

        /** The lines: a head, then one a transport and variant; each cell has the mean and the number of forks. */
        List<String> lines() {
            final int first = forks.keySet().stream().mapToInt(String::length).reduce(TITLE.length(), Math::max);
            final List<String> lines = new ArrayList<>();
            final StringBuilder head = new StringBuilder(pad(TITLE, first));
            measures.forEach(measure -> head.append("  ").append(padLeft(measure, width(measure))));
            if (head.length() > MOST_COLUMNS) {
                return linesOfForks();
            }
            lines.add(head.toString());
            for (final Map.Entry<String, Map<String, Row>> transport : forks.entrySet()) {
                final StringBuilder line = new StringBuilder(pad(transport.getKey(), first));
                for (final String measure : measures) {
                    final Row fork = transport.getValue().get(measure);
                    line.append("  ").append(padLeft(fork == null ? "" : cell(fork), width(measure)));
                }
                lines.add(line.toString());
            }
            return lines;
        }

        /** Of measures that find no room side by side. */
        private List<String> linesOfForks() {
            final List<Row> all = forks.values().stream()
                    .flatMap(ofTransport -> ofTransport.values().stream())
                    .filter(row -> values.containsKey(row) || failures.containsKey(row))
                    .toList();
            final int width = all.stream()
                    .mapToInt(fork -> fork.toString().length())
                    .max()
                    .orElse(0);
            return Stream.concat(
                            Stream.of(TITLE), all.stream().map(fork -> pad(fork.toString(), width) + "  " + cell(fork)))
                    .toList();
        }

        static String format(final double value, final String unit) {
            return switch (unit) {
                case "ns/op", "ns" -> Figures.duration(value);
                case "ops/s" -> Figures.count(value) + "/s";
                default -> round(value) + ' ' + unit;
            };
        }

        private String cell(final Row fork) {
            final List<Double> forkValues = values.getOrDefault(fork, List.of());
            final int failed = failures.getOrDefault(fork, 0);
            final String failedText = failed == 0 ? "" : " !" + failed;
            if (forkValues.isEmpty()) {
                return failed == 0 ? "..." : "FAILED" + failedText;
            }
            final double[] all =
                    forkValues.stream().mapToDouble(Double::doubleValue).toArray();
            // As in the final table, which has no geometric mean of values that include zero.
            final double mean = Summary.of(all).min() > 0
                    ? RatioEstimate.geometricMean(all)
                    : Summary.of(all).median();
            return format(mean, units.getOrDefault(fork, "")) + " (" + all.length + failedText + ')';
        }

        private static String round(final double value) {
            return String.format(Locale.ROOT, Math.abs(value) < 100 ? "%.2f" : "%.0f", value);
        }

        private static int width(final String measure) {
            return Math.max(measure.length(), "1234.56 us (10 !1)".length());
        }

        private static String pad(final String text, final int width) {
            return text + " ".repeat(width - text.length());
        }

        private static String padLeft(final String text, final int width) {
            return " ".repeat(Math.max(0, width - text.length())) + text;
        }
    }

    /** Guesses when a run will end: from the plan at first, then from how long its forks really take. Not thread-safe. */
    static final class TimeLeft {
        private final LongSupplier clockNs;
        private int forks;
        private final long plannedForkNs;
        private int finished;
        private long spentNs;
        private long forkStartNs;
        private boolean isForkRunning;
        private int running;

        TimeLeft(final RunPlan plan, final LongSupplier clockNs) {
            this.clockNs = clockNs;
            this.forks = plan.forkCount();
            this.plannedForkNs = plan.forkTime().toNanos();
        }

        void onForkStart() {
            onStart(1);
        }

        void onStart(final int forkCount) {
            running = forkCount;
            forkStartNs = clockNs.getAsLong();
            isForkRunning = true;
        }

        void onForkEnd() {
            // The first result of a slice group carries the time of the whole group.
            spentNs += isForkRunning ? clockNs.getAsLong() - forkStartNs : 0;
            finished++;
            isForkRunning = false;
        }

        void replan(final int newForks) {
            forks = newForks;
        }

        int finished() {
            return finished;
        }

        int forks() {
            return forks;
        }

        Duration left() {
            // The plan's guess counts as one fork more, so that the first fork, which may be odd, does not decide
            // alone.
            final long forkNs = (spentNs + plannedForkNs) / (finished + 1);
            final long runningNs = isForkRunning ? Math.min(forkNs * running, clockNs.getAsLong() - forkStartNs) : 0;
            return Duration.ofNanos(Math.max(0, forkNs * (forks - finished) - runningNs));
        }

        static String format(final Duration duration) {
            final long seconds = Math.max(0, Math.round(duration.toMillis() / 1e3));
            return seconds < 60
                    ? seconds + " s"
                    : seconds < 3_600
                            ? String.format(Locale.ROOT, "%d m %02d s", seconds / 60, seconds % 60)
                            : String.format(Locale.ROOT, "%d h %02d m", seconds / 3_600, seconds / 60 % 60);
        }
    }
}
