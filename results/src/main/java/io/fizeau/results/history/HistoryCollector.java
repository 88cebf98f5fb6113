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

    /**
     * The key of a series. It includes the metric and unit, so that later runs with other metrics than the first run
     * are not dropped.
     */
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
        // Evaluate the run before changing any state, so that an exception leaves the collector unchanged.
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
            RowMetrics.of(row).forEach(rowMetric -> availableMetrics.add(rowMetric.id()));
        }
    }

    /**
     * Returns the metric that the options name, or else the row's primary metrics. A row without a suite has only one:
     * JMH's primary result.
     */
    private List<RowMetric> selectedMetrics(final Row row) {
        if (!options.metric().isEmpty()) {
            return RowMetrics.find(row, options.metric()).stream().toList();
        }
        return row.suite().isPresent()
                ? RowMetrics.primary(row)
                : RowMetrics.firstPrimary(row).stream().toList();
    }

    private void add(
            final Run run, final RowKey row, final List<RowMetric> selectedMetrics, final List<HistoryPoint> points) {
        final HistoryScenario scenario = HistoryScenario.of(run, row);
        final List<String> metrics = selectedMetrics.stream()
                .map(rowMetric -> rowMetric.id() + " in " + rowMetric.unit())
                .toList();
        final List<String> firstRunMetrics = firstMetrics.computeIfAbsent(scenario, key -> metrics);
        if (Collections.disjoint(firstRunMetrics, metrics)) {
            problems.add(run.location() + ": " + row + " has " + metrics.get(0) + " where another run has "
                    + firstRunMetrics.get(0) + "; they are shown separately");
        }
        final Series.HostProfile hostProfile = Series.HostProfile.of(
                run.manifest(),
                variant(run, row).map(Variant::jvm).orElse(run.manifest().jvm()),
                run.rows().stream()
                        .filter(each -> each.key().equals(row))
                        .flatMap(each -> each.successfulForks().stream())
                        .anyMatch(Slices::isSliced));
        for (int i = 0; i < selectedMetrics.size(); i++) {
            final RowMetric rowMetric = selectedMetrics.get(i);
            series.computeIfAbsent(
                            new SeriesKey(scenario, rowMetric.id(), rowMetric.unit()),
                            key -> new Series(scenario, rowMetric))
                    .add(runIndex, hostProfile, points.get(i));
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
                .map(rowSeries -> rowSeries.history(options.changeDetection(), problems))
                .toList();
        if (rows.isEmpty()) {
            reportEmptySelection();
        }
        series.forEach((key, rowSeries) -> runsWithoutMetric
                .getOrDefault(key.scenario(), List.of())
                .forEach(run -> notices.add(run + ": no fork of " + key.scenario() + " has " + rowSeries.rowMetric.id()
                        + "; the run is excluded from its history")));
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
        /**
         * The approximate accuracy of a change point, in runs. A host change within this distance of a change point may
         * have caused the change.
         */
        static final int MAX_CAUSE_DISTANCE = 2;

        private final HistoryScenario scenario;
        private final RowMetric rowMetric;
        private final List<SeriesEntry> entries = new ArrayList<>();

        Series(final HistoryScenario scenario, final RowMetric rowMetric) {
            this.scenario = scenario;
            this.rowMetric = rowMetric;
        }

        void add(final int runIndex, final HostProfile hostProfile, final HistoryPoint point) {
            entries.add(new SeriesEntry(runIndex, hostProfile, point));
        }

        /** Builds the history. Runs without a start time are kept, in input order, only if no run has a start time. */
        History history(final ChangeDetectionSettings settings, final List<String> problems) {
            final boolean hasStartTime = entries.stream().anyMatch(SeriesEntry::hasStartTime);
            entries.stream()
                    .filter(e -> hasStartTime && !e.hasStartTime())
                    .forEach(e -> problems.add(
                            e.point.run() + ": has no start time and cannot be ordered among the other runs"));
            final List<SeriesEntry> orderedEntries = entries.stream()
                    .filter(e -> !hasStartTime || e.hasStartTime())
                    .sorted(Comparator.comparing(SeriesEntry::startedAt).thenComparingInt(e -> e.runIndex))
                    .toList();
            final List<HistoryPoint> points = IntStream.range(0, orderedEntries.size())
                    .mapToObj(i -> i == 0
                            ? orderedEntries.get(0).point
                            : orderedEntries.get(i).withChangesSince(orderedEntries.get(i - 1).hostProfile))
                    .toList();
            return history(
                    points,
                    orderedEntries.stream()
                            .mapToDouble(e -> e.hostProfile.baselineRttNs())
                            .toArray(),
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
            final int firstUsedIndex = Math.max(0, usableIndexes.length - EDivisive.MAX_SERIES_LENGTH);
            if (firstUsedIndex > 0) {
                warnings.add("change-point detection uses the last " + EDivisive.MAX_SERIES_LENGTH + " of "
                        + usableIndexes.length + " valid runs");
            }
            final boolean isSearched = usableIndexes.length >= 2 * settings.minSegment();
            if (!isSearched) {
                warnings.add("change-point detection needs " + 2 * settings.minSegment() + " valid runs");
            }
            final double[] values = IntStream.range(firstUsedIndex, usableIndexes.length)
                    .mapToDouble(i -> points.get(usableIndexes[i]).value().value())
                    .toArray();
            final double[] usedBaselineRttsNs = IntStream.range(firstUsedIndex, usableIndexes.length)
                    .mapToDouble(i -> baselineRttsNs[usableIndexes[i]])
                    .toArray();
            final List<DetectedChange> detectedChanges = EDivisive.find(values, settings);
            final List<DetectedChange> baselineChanges = detectedChanges.isEmpty()
                            || !Arrays.stream(usedBaselineRttsNs).allMatch(Double::isFinite)
                    ? List.of()
                    : EDivisive.find(usedBaselineRttsNs, settings);
            final List<ChangePoint> changes = new ArrayList<>();
            for (int i = 0; i < detectedChanges.size(); i++) {
                final int changeIndex = detectedChanges.get(i).index();
                final int segmentStart = i == 0 ? 0 : detectedChanges.get(i - 1).index();
                final int segmentEnd = i + 1 < detectedChanges.size()
                        ? detectedChanges.get(i + 1).index()
                        : values.length;
                final List<String> hostChanges =
                        new ArrayList<>(hostChangesNear(points, usableIndexes, firstUsedIndex + changeIndex));
                if (baselineChanges.stream()
                        .anyMatch(change -> Math.abs(change.index() - changeIndex) <= MAX_CAUSE_DISTANCE)) {
                    hostChanges.add("Unix socket RTT: "
                            + NumberFormats.duration(median(usedBaselineRttsNs, segmentStart, changeIndex)) + " to "
                            + NumberFormats.duration(median(usedBaselineRttsNs, changeIndex, segmentEnd)));
                }
                changes.add(new ChangePoint(
                        usableIndexes[firstUsedIndex + changeIndex],
                        detectedChanges.get(i).pValue(),
                        median(values, segmentStart, changeIndex),
                        median(values, changeIndex, segmentEnd),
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
                    .map(entry -> entry.hostProfile.properties().getOrDefault("jdk", ""))
                    .filter(HostProfile::isKnown)
                    .distinct()
                    .sorted()
                    .toList();
            if (jdks.size() > 1) {
                warnings.add("the runs use different JDKs: " + String.join(", ", jdks));
            }
            return warnings;
        }

        private static double median(final double[] values, final int fromIndex, final int toIndex) {
            return Summary.of(Arrays.copyOfRange(values, fromIndex, toIndex)).median();
        }

        /** Returns the host changes within {@link #MAX_CAUSE_DISTANCE} valid runs of the change point. */
        private static List<String> hostChangesNear(
                final List<HistoryPoint> points, final int[] usableIndexes, final int changeIndex) {
            final int firstIndex = usableIndexes[Math.max(0, changeIndex - MAX_CAUSE_DISTANCE - 1)] + 1;
            final int lastIndex = usableIndexes[Math.min(usableIndexes.length - 1, changeIndex + MAX_CAUSE_DISTANCE)];
            return points.subList(Math.min(firstIndex, lastIndex), lastIndex + 1).stream()
                    .flatMap(point -> point.hostChanges().stream())
                    .distinct()
                    .toList();
        }

        private record SeriesEntry(int runIndex, HostProfile hostProfile, HistoryPoint point) {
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
                        hostProfile.changesSince(previous));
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
                    final String previousValue = previous.properties.getOrDefault(name, "");
                    if (isKnown(value) && isKnown(previousValue) && !value.equals(previousValue)) {
                        changes.add(name + ": " + previousValue + " to " + value);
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
