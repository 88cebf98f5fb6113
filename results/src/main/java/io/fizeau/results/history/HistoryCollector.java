package io.fizeau.results.history;

import io.fizeau.results.document.Figures;
import io.fizeau.results.history.Histories.HistoryOptions;
import io.fizeau.results.history.History.ChangePoint;
import io.fizeau.results.history.History.HistoryPoint;
import io.fizeau.results.history.History.Scenario;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.Variant;
import io.fizeau.results.stats.EDivisive;
import io.fizeau.results.stats.EDivisive.Change;
import io.fizeau.results.stats.EDivisive.ChangeSettings;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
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
    private final Map<Scenario, List<String>> without = new LinkedHashMap<>();
    private final Map<Scenario, List<String>> firstMetrics = new HashMap<>();
    private int order;

    /** Each metric and unit of a row has its own series, so that the first run cannot displace the others. */
    private record SeriesKey(Scenario scenario, String metric, String unit) {}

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
        final Map<RowKey, List<Measure>> measures = new HashMap<>();
        final Map<RowKey, List<HistoryPoint>> points = new HashMap<>();
        for (final Row row : run.rows()) {
            if (options.isMeant(row.key())) {
                final List<Measure> ofRow = measures(row);
                measures.put(row.key(), ofRow);
                points.put(row.key(), points(run, row, ofRow));
            }
        }
        seen.add(run.identity());
        run.problems().forEach(problem -> notices.add(run.location() + ": " + problem));
        order++;
        for (final Row row : run.rows()) {
            final List<Measure> ofRow = measures.get(row.key());
            if (ofRow == null) {
                others.add(row.key().simpleName() + ' ' + row.key().transport());
            } else if (ofRow.isEmpty()) {
                miss(run, row);
            } else {
                add(run, row.key(), ofRow, Objects.requireNonNull(points.get(row.key())));
            }
        }
    }

    private void miss(final Run run, final Row row) {
        without.computeIfAbsent(Scenario.of(run, row.key()), key -> new ArrayList<>())
                .add(run.name());
        if (series.isEmpty()) {
            Measures.of(row).forEach(measure -> otherMeasures.add(measure.name()));
        }
    }

    /** Without a suite, only JMH's own result is primary. */
    private List<Measure> measures(final Row row) {
        if (!options.metric().isEmpty()) {
            return Measures.find(row, options.metric()).stream().toList();
        }
        return row.suite().isPresent()
                ? Measures.primary(row)
                : Measures.headline(row).stream().toList();
    }

    private void add(final Run run, final RowKey row, final List<Measure> measures, final List<HistoryPoint> points) {
        final Scenario scenario = Scenario.of(run, row);
        final List<String> metrics = measures.stream()
                .map(measure -> measure.name() + " in " + measure.unit())
                .toList();
        final List<String> first = firstMetrics.computeIfAbsent(scenario, key -> metrics);
        if (Collections.disjoint(first, metrics)) {
            problems.add(run.location() + ": " + row + " has " + metrics.get(0) + " where another run has "
                    + first.get(0) + "; they are shown separately");
        }
        final Series.Machine machine = Series.Machine.of(
                run.manifest(),
                variant(run, row).map(Variant::jvm).orElse(run.manifest().jvm()),
                run.rows().stream()
                        .filter(each -> each.key().equals(row))
                        .flatMap(each -> each.okForks().stream())
                        .anyMatch(Slices::isSliced));
        for (int i = 0; i < measures.size(); i++) {
            final Measure measure = measures.get(i);
            series.computeIfAbsent(
                            new SeriesKey(scenario, measure.name(), measure.unit()),
                            key -> new Series(scenario, measure))
                    .add(order, machine, points.get(i));
        }
    }

    private List<HistoryPoint> points(final Run run, final Row row, final List<Measure> measures) {
        final Manifest manifest = run.manifest();
        final Map<String, String> build =
                variant(run, row.key()).map(Variant::build).orElse(manifest.build());
        final Validity validity = Validity.of(run, row);
        return measures.stream()
                .map(measure -> new HistoryPoint(
                        names.getOrDefault(run.location(), ""),
                        manifest.startedAt(),
                        manifest.label(),
                        Manifest.commit(build),
                        MetricValue.of(measure, row.okForks()),
                        validity,
                        List.of()))
                .toList();
    }

    private static Optional<Variant> variant(final Run run, final RowKey row) {
        return run.manifest().comparison().variant(row.variant());
    }

    Histories histories() {
        final List<History> rows = series.values().stream()
                .map(joined -> joined.history(options.change(), problems))
                .toList();
        if (rows.isEmpty()) {
            sayWhyThereIsNone();
        }
        series.forEach((key, joined) -> without.getOrDefault(key.scenario(), List.of())
                .forEach(run -> notices.add(run + ": no fork of " + key.scenario() + " has " + joined.measure.name()
                        + "; the run is missing in its history")));
        return new Histories(
                rows,
                problems.stream().distinct().toList(),
                notices.stream().distinct().toList());
    }

    private void sayWhyThereIsNone() {
        if (!otherMeasures.isEmpty()) {
            problems.add(
                    "no row has a metric " + options.metric() + "; there are: " + String.join(", ", otherMeasures));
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

        private final Scenario scenario;
        private final Measure measure;
        private final List<Entry> entries = new ArrayList<>();

        Series(final Scenario scenario, final Measure measure) {
            this.scenario = scenario;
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
            final List<String> remarks = warnings(points);
            final int first = Math.max(0, counting.length - EDivisive.MOST_VALUES);
            if (first > 0) {
                remarks.add("change-point detection uses the last " + EDivisive.MOST_VALUES + " of " + counting.length
                        + " valid runs");
            }
            final boolean isSearched = counting.length >= 2 * settings.minSegment();
            if (!isSearched) {
                remarks.add("change-point detection needs " + 2 * settings.minSegment() + " valid runs");
            }
            final double[] values = IntStream.range(first, counting.length)
                    .mapToDouble(i -> points.get(counting[i]).value().value())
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
            return new History(scenario, measure, points, isSearched, changes, remarks);
        }

        private List<String> warnings(final List<HistoryPoint> points) {
            final List<String> warnings = new ArrayList<>();
            if (points.stream().anyMatch(point -> point.value().isUncertain())) {
                warnings.add("runs with an uncertain value (~) do not count as valid runs");
            }
            if (points.stream().anyMatch(point -> point.validity().has(FindingKind.WARM_UP_UNSETTLED))) {
                warnings.add("warm-up had not settled in some runs");
            }
            final List<String> jdks = entries.stream()
                    .map(entry -> entry.machine.facts().getOrDefault("jdk", ""))
                    .filter(Machine::isKnown)
                    .distinct()
                    .sorted()
                    .toList();
            if (jdks.size() > 1) {
                warnings.add("the runs use different JDKs: " + String.join(", ", jdks));
            }
            return warnings;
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
                        machine.changesSince(before));
            }
        }

        /**
         * The properties of the machine that may explain a change within a series.
         *
         * @param facts by name: CPU model and count, kernel, JDK, garbage collector, time slicing; empty if unknown.
         * @param floorNs a round trip over a Unix socket, the mean of those before and after the run; NaN if unknown.
         */
        record Machine(Map<String, String> facts, double floorNs) {
            static Machine of(final Manifest manifest, final Map<String, String> jvm, final boolean isSliced) {
                final Map<String, String> facts = new LinkedHashMap<>();
                facts.put("cpu", manifest.host().getOrDefault("cpuModel", ""));
                facts.put("CPUs", manifest.host().getOrDefault("availableProcessors", ""));
                facts.put("kernel", kernel(manifest.host().getOrDefault("kernel", "")));
                facts.put("jdk", jvm.getOrDefault("javaVersion", ""));
                facts.put("collector", jvm.getOrDefault("collector", ""));
                facts.put("method", isSliced ? "time-sliced" : "unsliced");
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
