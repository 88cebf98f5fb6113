package io.fizeau.results.history;

import io.fizeau.results.document.Figures;
import io.fizeau.results.history.Histories.HistoryOptions;
import io.fizeau.results.history.History.ChangePoint;
import io.fizeau.results.history.History.HistoryPoint;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.EDivisive;
import io.fizeau.results.stats.EDivisive.Change;
import io.fizeau.results.stats.EDivisive.ChangeSettings;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.Validity;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Takes from each run what its rows' histories need, and lets go of the rest. One thread. */
final class HistoryCollector {
    private final HistoryOptions options;
    private final Map<Path, String> names;
    private final Map<SeriesKey, Series> series = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private final Set<Object> seen = new HashSet<>();
    private final Set<String> others = new TreeSet<>();
    private final Set<String> otherMeasures = new LinkedHashSet<>();
    private final Map<RowKey, List<String>> without = new LinkedHashMap<>();
    private final Map<RowKey, Measure> firstMetrics = new HashMap<>();
    private int order;

    /** Each metric and unit of a row has its own series, so that the first run cannot displace the others. */
    private record SeriesKey(RowKey row, String metric, String unit) {}

    /**
     * @param names of the runs by their locations.
     */
    HistoryCollector(final HistoryOptions options, final Map<Path, String> names) {
        this.names = names;
        this.options = options;
    }

    void unreadable(final ResultsException e) {
        (e.holdsNothing() ? notices : problems).add(String.valueOf(e.getMessage()));
    }

    void add(final Run run) {
        if (!options.isMeant(run)) {
            return;
        }
        notices.addAll(run.files().warnings());
        if (seen.contains(run.identity())) {
            notices.add(run.location() + ": is a run that is here already; it counts once");
            return;
        }
        // Evaluated before any state changes, so that a run that fails contributes nothing.
        final Map<RowKey, HistoryPoint> points = new HashMap<>();
        run.rows().stream()
                .filter(row -> options.isMeant(row.key()))
                .forEach(row -> measure(row).ifPresent(measure -> points.put(row.key(), point(run, row, measure))));
        seen.add(run.identity());
        run.problems().forEach(problem -> notices.add(run.location() + ": " + problem));
        final int place = order++;
        for (final Row row : run.rows()) {
            if (options.isMeant(row.key())) {
                measure(row)
                        .ifPresentOrElse(
                                measure -> add(run, row, measure, place, Objects.requireNonNull(points.get(row.key()))),
                                () -> miss(run, row));
            } else {
                others.add(row.key().simpleName() + ' ' + row.key().transport());
            }
        }
    }

    private void miss(final Run run, final Row row) {
        without.computeIfAbsent(row.key(), key -> new ArrayList<>()).add(run.name());
        if (series.isEmpty()) {
            Measures.of(row).forEach(measure -> otherMeasures.add(measure.name()));
        }
    }

    private Optional<Measure> measure(final Row row) {
        return options.metric().isEmpty() ? Measures.headline(row) : Measures.find(row, options.metric());
    }

    private void add(final Run run, final Row row, final Measure measure, final int place, final HistoryPoint point) {
        final Measure first = firstMetrics.computeIfAbsent(row.key(), key -> measure);
        if (!first.unit().equals(measure.unit()) || !first.name().equals(measure.name())) {
            problems.add(run.location() + ": " + row.key() + " has " + measure.name() + " in " + measure.unit()
                    + " where another run has " + first.name() + " in " + first.unit() + "; they are shown separately");
        }
        series.computeIfAbsent(
                        new SeriesKey(row.key(), measure.name(), measure.unit()), key -> new Series(row.key(), measure))
                .add(place, Series.Machine.of(run.manifest()), point);
    }

    private HistoryPoint point(final Run run, final Row row, final Measure measure) {
        final Manifest manifest = run.manifest();
        return new HistoryPoint(
                names.getOrDefault(run.location(), ""),
                manifest.startedAt(),
                manifest.label(),
                manifest.build().getOrDefault("gitCommit", "")
                        + (manifest.build().getOrDefault("gitDirty", "").equals("true") ? "-dirty" : ""),
                ForkMetrics.over(row, measure.ofFork()),
                Validity.of(run, row),
                WarmUpMetrics.warning(row.okForks()),
                List.of());
    }

    Histories histories() {
        final List<History> rows = series.values().stream()
                .map(joined -> joined.history(options.change(), problems))
                .toList();
        if (rows.isEmpty()) {
            sayWhyThereIsNone();
        }
        series.forEach((key, joined) -> without.getOrDefault(key.row(), List.of())
                .forEach(run -> notices.add(run + ": no fork of " + key.row() + " has " + joined.measure.name()
                        + "; the run is missing in its history")));
        return new Histories(
                rows,
                problems.stream().distinct().toList(),
                notices.stream().distinct().toList());
    }

    private void sayWhyThereIsNone() {
        if (!otherMeasures.isEmpty()) {
            problems.add(
                    "no row has a measure " + options.metric() + "; there are: " + String.join(", ", otherMeasures));
        } else if (!others.isEmpty()) {
            problems.add("no row is meant by the options; there are: " + String.join(", ", others));
        } else if (problems.isEmpty()) {
            problems.add(
                    "no run" + (options.label().isEmpty() ? "" : " with the label " + options.label()) + " is there");
        }
    }

    /** The points of one row as they come, and the history that they make once all are there. One thread. */
    private static final class Series {
        /** The place of a change is told to within about so many runs; a change of the machine this near may be the cause. */
        static final int NEAR = 2;

        private final RowKey row;
        private final Measure measure;
        private final List<Entry> entries = new ArrayList<>();

        Series(final RowKey row, final Measure measure) {
            this.row = row;
            this.measure = measure;
        }

        void add(final int place, final Machine machine, final HistoryPoint point) {
            entries.add(new Entry(place, machine, point));
        }

        /** Runs that do not say when they began are kept only among their like, in the order in which they came. */
        History history(final ChangeSettings settings, final List<String> problems) {
            final boolean isTimed = entries.stream().anyMatch(Entry::isTimed);
            entries.stream()
                    .filter(e -> isTimed && !e.isTimed())
                    .forEach(e -> problems.add(
                            e.point.run() + ": does not say when it began, so it has no place among runs that do"));
            final List<Entry> ordered = entries.stream()
                    .filter(e -> !isTimed || e.isTimed())
                    .sorted(Comparator.comparing(Entry::startedAt).thenComparingInt(e -> e.place))
                    .toList();
            final List<HistoryPoint> points = IntStream.range(0, ordered.size())
                    .mapToObj(
                            i -> i == 0 ? ordered.get(0).point : ordered.get(i).after(ordered.get(i - 1).machine))
                    .toList();
            return history(
                    points,
                    ordered.stream().mapToDouble(e -> e.machine.floorNs()).toArray(),
                    settings);
        }

        private History history(
                final List<HistoryPoint> points, final double[] floorsNs, final ChangeSettings settings) {
            final int[] counting = IntStream.range(0, points.size())
                    .filter(i -> points.get(i).counts())
                    .toArray();
            final List<String> remarks = new ArrayList<>();
            if (points.stream().anyMatch(point -> point.value().isMedianUncertain())) {
                remarks.add("runs with an uncertain value (~) do not count as valid runs");
            }
            if (points.stream().anyMatch(point -> point.warmUpWarning().isPresent())) {
                remarks.add("warm-up had not settled in some runs");
            }
            final int first = Math.max(0, counting.length - EDivisive.MOST_VALUES);
            if (first > 0) {
                remarks.add("changes are looked for among the last " + EDivisive.MOST_VALUES + " of " + counting.length
                        + " valid runs");
            }
            if (counting.length < 2 * settings.minSegment()) {
                remarks.add("no change is looked for below " + 2 * settings.minSegment() + " valid runs");
            }
            final double[] values = IntStream.range(first, counting.length)
                    .mapToDouble(i -> points.get(counting[i]).value().median())
                    .toArray();
            final double[] controlNs = IntStream.range(first, counting.length)
                    .mapToDouble(i -> floorsNs[counting[i]])
                    .toArray();
            final List<Change> found = EDivisive.find(values, settings);
            final List<Change> ofMachine =
                    found.isEmpty() || !Arrays.stream(controlNs).allMatch(Double::isFinite)
                            ? List.of()
                            : EDivisive.find(controlNs, settings);
            final List<ChangePoint> changes = new ArrayList<>();
            for (int i = 0; i < found.size(); i++) {
                final int at = found.get(i).index();
                final int from = i == 0 ? 0 : found.get(i - 1).index();
                final int to = i + 1 < found.size() ? found.get(i + 1).index() : values.length;
                final List<String> machine = new ArrayList<>(machineChanges(points, counting, first + at));
                if (ofMachine.stream().anyMatch(change -> Math.abs(change.index() - at) <= NEAR)) {
                    machine.add("round trip over a Unix socket: " + Figures.duration(median(controlNs, from, at))
                            + " to " + Figures.duration(median(controlNs, at, to)));
                }
                changes.add(new ChangePoint(
                        counting[first + at],
                        found.get(i).pValue(),
                        median(values, from, at),
                        median(values, at, to),
                        machine));
            }
            return new History(row, measure, points, changes, remarks);
        }

        private static double median(final double[] values, final int from, final int to) {
            return Summary.of(Arrays.copyOfRange(values, from, to)).median();
        }

        /** Those between the valid runs so many before the change and so many after its first. */
        private static List<String> machineChanges(
                final List<HistoryPoint> points, final int[] counting, final int at) {
            final int from = counting[Math.max(0, at - NEAR - 1)] + 1;
            final int to = counting[Math.min(counting.length - 1, at + NEAR)];
            return points.subList(Math.min(from, to), to + 1).stream()
                    .flatMap(point -> point.machineChanges().stream())
                    .distinct()
                    .toList();
        }

        private record Entry(int place, Machine machine, HistoryPoint point) {
            boolean isTimed() {
                return !startedAt().equals(Instant.MIN);
            }

            Instant startedAt() {
                try {
                    return Instant.parse(point.startedAt());
                } catch (final DateTimeParseException e) {
                    return Instant.MIN;
                }
            }

            HistoryPoint after(final Machine before) {
                return new HistoryPoint(
                        point.run(),
                        point.startedAt(),
                        point.label(),
                        point.commit(),
                        point.value(),
                        point.validity(),
                        point.warmUpWarning(),
                        machine.changesSince(before));
            }
        }

        /**
         * What has to be the same for two runs to be of one series.
         *
         * @param facts by name: processor, how many of them, kernel, JDK, topology; what the manifest does not say is empty.
         * @param floorNs a round trip over a Unix socket, the mean of those before and after the run; NaN if unknown.
         */
        record Machine(Map<String, String> facts, double floorNs) {
            static Machine of(final Manifest manifest) {
                final Map<String, String> facts = new LinkedHashMap<>();
                facts.put("cpu", manifest.host().getOrDefault("cpuModel", ""));
                facts.put("processors", manifest.host().getOrDefault("availableProcessors", ""));
                facts.put("kernel", kernel(manifest.host().getOrDefault("kernel", "")));
                facts.put("jdk", manifest.jvm().getOrDefault("javaVersion", ""));
                facts.put("topology", manifest.topology());
                final Manifest.Probes probes = manifest.probes();
                return new Machine(facts, (probes.unixSocketRttNsBefore() + probes.unixSocketRttNsAfter()) / 2);
            }

            /** {@return what this one has other than the one before} A fact that either does not say is no change. */
            List<String> changesSince(final Machine before) {
                final List<String> changes = new ArrayList<>();
                facts.forEach((name, value) -> {
                    final String old = before.facts.getOrDefault(name, "");
                    if (isKnown(value) && isKnown(old) && !value.equals(old)) {
                        changes.add(name + ": " + old + " to " + value);
                    }
                });
                return changes;
            }

            private static boolean isKnown(final String value) {
                return !value.isEmpty() && !value.startsWith("unavailable");
            }

            /** Linux names its builder and compiler as well. */
            private static String kernel(final String text) {
                return text.replaceFirst("^Linux version (\\S+).*", "$1");
            }
        }
    }
}
