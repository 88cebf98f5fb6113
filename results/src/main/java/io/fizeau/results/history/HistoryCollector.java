package io.fizeau.results.history;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.HostProbeResults;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.Variant;
import io.fizeau.results.stats.ChangeDetectionSettings;
import io.fizeau.results.stats.DetectedChange;
import io.fizeau.results.stats.EDivisive;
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

/** Extracts the history points from each run without retaining the run. Not thread-safe. */
final class HistoryCollector {
    private final HistoryOptions options;
    private final Map<Path, String> runNames;
    private final Map<SeriesKey, Series> series = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private final Set<Object> seenRuns = new HashSet<>();
    private final Set<String> unmatchedRows = new TreeSet<>();
    private final Set<String> availableMetrics = new LinkedHashSet<>();
    private final Map<HistoryScenario, List<String>> runsWithoutMetric = new LinkedHashMap<>();
    private final Map<HistoryScenario, List<String>> firstMetrics = new HashMap<>();
    private int runIndex;

    /** Each metric and unit of a row has its own series, so that the first run cannot displace the others. */
    private record SeriesKey(HistoryScenario scenario, String metric, String unit) {}

    /** Creates a collector with the display name of each run location. */
    HistoryCollector(final HistoryOptions options, final Map<Path, String> runNames) {
        this.runNames = runNames;
        this.options = options;
    }

    void onReadError(final ResultsException e) {
        (e.isEmptyRun() ? notices : problems).add(String.valueOf(e.getMessage()));
    }

    void add(final Run run) {
        if (!options.matches(run)) {
            return;
        }
        notices.addAll(run.files().warnings());
        if (seenRuns.contains(run.identity())) {
            notices.add(run.location() + ": duplicate run; it is counted once");
            return;
        }
        // Evaluated before any state changes, so that a run that fails contributes nothing.
        final Map<RowKey, List<RowMetric>> selectedMetrics = new HashMap<>();
        final Map<RowKey, List<HistoryPoint>> points = new HashMap<>();
        for (final Row row : run.rows()) {
            if (options.matches(row.key())) {
                final List<RowMetric> rowMetrics = selectedMetrics(row);
                selectedMetrics.put(row.key(), rowMetrics);
                points.put(row.key(), points(run, row, rowMetrics));
            }
        }
        seenRuns.add(run.identity());
        run.problems().forEach(problem -> notices.add(run.location() + ": " + problem));
        runIndex++;
        for (final Row row : run.rows()) {
            final List<RowMetric> rowMetrics = selectedMetrics.get(row.key());
            if (rowMetrics == null) {
                unmatchedRows.add(row.key().simpleName() + ' ' + row.key().transport());
            } else if (rowMetrics.isEmpty()) {
                addMissingMetric(run, row);
            } else {
                add(run, row.key(), rowMetrics, Objects.requireNonNull(points.get(row.key())));
            }
        }
    }

    private void addMissingMetric(final Run run, final Row row) {
        runsWithoutMetric
                .computeIfAbsent(HistoryScenario.of(run, row.key()), key -> new ArrayList<>())
                .add(run.name());
        if (series.isEmpty()) {
            RowMetrics.of(row).forEach(rowMetric -> availableMetrics.add(rowMetric.name()));
        }
    }

    /** Without a suite, only JMH's own result is primary. */
    private List<RowMetric> selectedMetrics(final Row row) {
        if (!options.metric().isEmpty()) {
            return RowMetrics.find(row, options.metric()).stream().toList();
        }
        return row.suite().isPresent()
                ? RowMetrics.primary(row)
                : RowMetrics.headline(row).stream().toList();
    }

    private void add(
            final Run run, final RowKey row, final List<RowMetric> selectedMetrics, final List<HistoryPoint> points) {
        final HistoryScenario scenario = HistoryScenario.of(run, row);
        final List<String> metrics = selectedMetrics.stream()
                .map(rowMetric -> rowMetric.name() + " in " + rowMetric.unit())
                .toList();
        final List<String> first = firstMetrics.computeIfAbsent(scenario, key -> metrics);
        if (Collections.disjoint(first, metrics)) {
            problems.add(run.location() + ": " + row + " has " + metrics.get(0) + " where another run has "
                    + first.get(0) + "; they are shown separately");
        }
        final Series.HostProfile machine = Series.HostProfile.of(
                run.manifest(),
                variant(run, row).map(Variant::jvm).orElse(run.manifest().jvm()),
                run.rows().stream()
                        .filter(each -> each.key().equals(row))
                        .flatMap(each -> each.successfulForks().stream())
                        .anyMatch(Slices::isSliced));
        for (int i = 0; i < selectedMetrics.size(); i++) {
            final RowMetric rowMetric = selectedMetrics.get(i);
            series.computeIfAbsent(
                            new SeriesKey(scenario, rowMetric.name(), rowMetric.unit()),
                            key -> new Series(scenario, rowMetric))
                    .add(runIndex, machine, points.get(i));
        }
    }

    private List<HistoryPoint> points(final Run run, final Row row, final List<RowMetric> selectedMetrics) {
        final Manifest manifest = run.manifest();
        final Map<String, String> build =
                variant(run, row.key()).map(Variant::build).orElse(manifest.build());
        final Validity validity = Validity.of(run, row);
        return selectedMetrics.stream()
                .map(rowMetric -> new HistoryPoint(
                        runNames.getOrDefault(run.location(), ""),
                        manifest.startedAt(),
                        manifest.label(),
                        Manifest.commit(build),
                        MetricValue.of(rowMetric, row.successfulForks()),
                        validity,
                        List.of()))
                .toList();
    }

    private static Optional<Variant> variant(final Run run, final RowKey row) {
        return run.manifest().comparison().variant(row.variant());
    }

    /** Returns the series and completes the problems and notices. Call it once, after the last run. */
    List<History> finish() {
        final List<History> rows = series.values().stream()
                .map(rowSeries -> rowSeries.history(options.change(), problems))
                .toList();
        if (rows.isEmpty()) {
            reportEmptySelection();
        }
        series.forEach((key, rowSeries) -> runsWithoutMetric
                .getOrDefault(key.scenario(), List.of())
                .forEach(run -> notices.add(run + ": no fork of " + key.scenario() + " has "
                        + rowSeries.rowMetric.name() + "; the run is excluded from its history")));
        return rows;
    }

    List<String> problems() {
        return problems.stream().distinct().toList();
    }

    List<String> notices() {
        return notices.stream().distinct().toList();
    }

    private void reportEmptySelection() {
        if (!availableMetrics.isEmpty()) {
            problems.add("no row has the metric " + options.metric() + "; available: "
                    + String.join(", ", availableMetrics));
        } else if (!unmatchedRows.isEmpty()) {
            problems.add("no row matches the options; available: " + String.join(", ", unmatchedRows));
        } else if (problems.isEmpty()) {
            problems.add(
                    "no run" + (options.label().isEmpty() ? "" : " with the label " + options.label()) + " was found");
        }
    }

    /** Accumulates the points of one series and builds its history. Not thread-safe. */
    private static final class Series {
        /** The approximate accuracy of a change point, in runs. A host change within this distance may be its cause. */
        static final int MAX_CAUSE_DISTANCE = 2;

        private final HistoryScenario scenario;
        private final RowMetric rowMetric;
        private final List<SeriesEntry> entries = new ArrayList<>();

        Series(final HistoryScenario scenario, final RowMetric rowMetric) {
            this.scenario = scenario;
            this.rowMetric = rowMetric;
        }

        void add(final int runIndex, final HostProfile machine, final HistoryPoint point) {
            entries.add(new SeriesEntry(runIndex, machine, point));
        }

        /** Builds the history. Runs without a start time are kept, in input order, only if no run has a start time. */
        History history(final ChangeDetectionSettings settings, final List<String> problems) {
            final boolean hasStartTime = entries.stream().anyMatch(SeriesEntry::hasStartTime);
            entries.stream()
                    .filter(e -> hasStartTime && !e.hasStartTime())
                    .forEach(e -> problems.add(
                            e.point.run() + ": has no start time and cannot be ordered among the other runs"));
            final List<SeriesEntry> ordered = entries.stream()
                    .filter(e -> !hasStartTime || e.hasStartTime())
                    .sorted(Comparator.comparing(SeriesEntry::startedAt).thenComparingInt(e -> e.runIndex))
                    .toList();
            final List<HistoryPoint> points = IntStream.range(0, ordered.size())
                    .mapToObj(i ->
                            i == 0 ? ordered.get(0).point : ordered.get(i).withChangesSince(ordered.get(i - 1).machine))
                    .toList();
            return history(
                    points,
                    ordered.stream().mapToDouble(e -> e.machine.baselineRttNs()).toArray(),
                    settings);
        }

        private History history(
                final List<HistoryPoint> points,
                final double[] baselineRttsNs,
                final ChangeDetectionSettings settings) {
            final int[] usableIndexes = IntStream.range(0, points.size())
                    .filter(i -> points.get(i).isUsable())
                    .toArray();
            final List<String> warnings = warnings(points);
            final int first = Math.max(0, usableIndexes.length - EDivisive.MAX_SERIES_LENGTH);
            if (first > 0) {
                warnings.add("change-point detection uses the last " + EDivisive.MAX_SERIES_LENGTH + " of "
                        + usableIndexes.length + " valid runs");
            }
            final boolean isSearched = usableIndexes.length >= 2 * settings.minSegment();
            if (!isSearched) {
                warnings.add("change-point detection needs " + 2 * settings.minSegment() + " valid runs");
            }
            final double[] values = IntStream.range(first, usableIndexes.length)
                    .mapToDouble(i -> points.get(usableIndexes[i]).value().value())
                    .toArray();
            final double[] controlNs = IntStream.range(first, usableIndexes.length)
                    .mapToDouble(i -> baselineRttsNs[usableIndexes[i]])
                    .toArray();
            final List<DetectedChange> detected = EDivisive.find(values, settings);
            final List<DetectedChange> baselineChanges =
                    detected.isEmpty() || !Arrays.stream(controlNs).allMatch(Double::isFinite)
                            ? List.of()
                            : EDivisive.find(controlNs, settings);
            final List<ChangePoint> changes = new ArrayList<>();
            for (int i = 0; i < detected.size(); i++) {
                final int changeIndex = detected.get(i).index();
                final int from = i == 0 ? 0 : detected.get(i - 1).index();
                final int to = i + 1 < detected.size() ? detected.get(i + 1).index() : values.length;
                final List<String> hostChanges =
                        new ArrayList<>(machineChanges(points, usableIndexes, first + changeIndex));
                if (baselineChanges.stream()
                        .anyMatch(change -> Math.abs(change.index() - changeIndex) <= MAX_CAUSE_DISTANCE)) {
                    hostChanges.add("Unix socket RTT: " + NumberFormats.duration(median(controlNs, from, changeIndex))
                            + " to " + NumberFormats.duration(median(controlNs, changeIndex, to)));
                }
                changes.add(new ChangePoint(
                        usableIndexes[first + changeIndex],
                        detected.get(i).pValue(),
                        median(values, from, changeIndex),
                        median(values, changeIndex, to),
                        hostChanges));
            }
            return new History(scenario, rowMetric, points, isSearched, changes, warnings);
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
                    .map(entry -> entry.machine.properties().getOrDefault("jdk", ""))
                    .filter(HostProfile::isKnown)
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

        /** Returns the host changes within {@link #MAX_CAUSE_DISTANCE} valid runs of the change point. */
        private static List<String> machineChanges(
                final List<HistoryPoint> points, final int[] usableIndexes, final int changeIndex) {
            final int from = usableIndexes[Math.max(0, changeIndex - MAX_CAUSE_DISTANCE - 1)] + 1;
            final int to = usableIndexes[Math.min(usableIndexes.length - 1, changeIndex + MAX_CAUSE_DISTANCE)];
            return points.subList(Math.min(from, to), to + 1).stream()
                    .flatMap(point -> point.machineChanges().stream())
                    .distinct()
                    .toList();
        }

        private record SeriesEntry(int runIndex, HostProfile machine, HistoryPoint point) {
            boolean hasStartTime() {
                return !startedAt().equals(Instant.MIN);
            }

            Instant startedAt() {
                try {
                    return Instant.parse(point.startedAt());
                } catch (final DateTimeParseException e) {
                    return Instant.MIN;
                }
            }

            HistoryPoint withChangesSince(final HostProfile previous) {
                return new HistoryPoint(
                        point.run(),
                        point.startedAt(),
                        point.label(),
                        point.commit(),
                        point.value(),
                        point.validity(),
                        machine.changesSince(previous));
            }
        }

        /**
         * The host properties that may explain a change within a series.
         *
         * @param properties CPU model and count, kernel, JDK, garbage collector and time slicing, by name; a value is empty
         *     if unknown.
         * @param baselineRttNs the Unix socket RTT, averaged over the probes before and after the run; NaN if unknown.
         */
        record HostProfile(Map<String, String> properties, double baselineRttNs) {
            static HostProfile of(final Manifest manifest, final Map<String, String> jvm, final boolean isSliced) {
                final Map<String, String> properties = new LinkedHashMap<>();
                properties.put("cpu", manifest.host().getOrDefault("cpuModel", ""));
                properties.put("CPUs", manifest.host().getOrDefault("availableProcessors", ""));
                properties.put("kernel", kernel(manifest.host().getOrDefault("kernel", "")));
                properties.put("jdk", jvm.getOrDefault("javaVersion", ""));
                properties.put("collector", jvm.getOrDefault("collector", ""));
                properties.put("method", isSliced ? "time-sliced" : "unsliced");
                final HostProbeResults probes = manifest.probes();
                return new HostProfile(
                        properties, (probes.unixSocketRttNsBefore() + probes.unixSocketRttNsAfter()) / 2);
            }

            /** Returns the differences from the previous profile, ignoring properties that are unknown in either. */
            List<String> changesSince(final HostProfile previous) {
                final List<String> changes = new ArrayList<>();
                properties.forEach((name, value) -> {
                    final String old = previous.properties.getOrDefault(name, "");
                    if (isKnown(value) && isKnown(old) && !value.equals(old)) {
                        changes.add(name + ": " + old + " to " + value);
                    }
                });
                return changes;
            }

            private static boolean isKnown(final String value) {
                return !value.isEmpty() && !value.startsWith("unavailable");
            }

            /** Extracts the version from a Linux banner, which also names the builder and the compiler. */
            private static String kernel(final String text) {
                return text.replaceFirst("^Linux version (\\S+).*", "$1");
            }
        }
    }
}
