package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.profile.CodeCategory;
import io.fizeau.results.profile.FrameChange;
import io.fizeau.results.profile.RunProfiles;
import io.fizeau.results.profile.SideProfile;
import io.fizeau.results.profile.StackFrames;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text form of a run's profiles: the costs per message of each side, and the frames that grew most. */
final class ProfileTables {
    private static final int MAX_NAMED_FRAMES = 3;

    /** The ratio of profiled to measured CPU time above which a profile no longer explains the measurement. */
    private static final double MAX_INFLATION = 1.5;

    private final RunEvaluation evaluation;
    private final RunProfiles profiles;
    private final boolean isFull;
    private final boolean isJarRun;

    ProfileTables(final RunEvaluation evaluation, final boolean isFull) {
        this.evaluation = evaluation;
        this.profiles = new RunProfiles(evaluation.run());
        this.isFull = isFull;
        this.isJarRun = evaluation.run().manifest().isJarRun();
    }

    /** Returns one table for each profiled scenario. A jar has none, because the columns describe transports. */
    List<DocumentTable> tables() {
        return evaluation.scenarios().stream()
                .filter(scenario -> !isJarRun && !profiles.members(scenario).isEmpty())
                .map(this::table)
                .toList();
    }

    /** Returns the method and the problems; empty if the run was not profiled. */
    List<LabeledText> footer() {
        final List<String> lines = new ArrayList<>();
        if (!profiles.profilers().isEmpty()) {
            lines.add(String.join(" and ", profiles.profilers()) + ", in extra forks; all threads. "
                    + (isJarRun
                            ? "Times are CPU time per operation."
                            : "The columns from native (mostly system calls) to GC/JIT divide the work.")
                    + " The report has the flame graphs.");
        }
        profiles.fallbackReason()
                .ifPresent(
                        reason -> lines.add(
                                "async-profiler is unavailable (" + reason
                                        + "). JFR overstates blocking calls, and its sampler adds to GC/JIT and to the context switches."));
        lines.addAll(profiles.problems());
        return Stream.concat(isJarRun ? benchmarkLines().stream() : Stream.empty(), LabeledText.of("profiler", lines))
                .toList();
    }

    /** Returns the frames that grew in each benchmark of a jar, and in the full text also the largest ones. */
    private List<LabeledText> benchmarkLines() {
        final JarRows names = new JarRows(evaluation.run());
        final List<Map.Entry<String, String>> growth = new ArrayList<>();
        final List<String> largest = new ArrayList<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            for (final ScenarioMember member : profiles.members(scenario)) {
                final String name = names.name(member.key()) + " [" + member.name() + ']';
                if (member.baseline().isPresent()) {
                    growth.add(Map.entry(name, growth(member)));
                }
                profiles.sides(member.key()).forEach(profile -> largest.add(name + ": " + largestFrames(profile)));
            }
        }
        final List<LabeledText> lines = new ArrayList<>(LabeledText.byReason("grew", growth.stream()));
        LabeledText.of("largest", isFull ? largest : List.of()).forEach(lines::add);
        return lines;
    }

    private DocumentTable table(final Scenario scenario) {
        final List<GridColumn> columns =
                new ArrayList<>(List.of(GridColumn.left(scenario.comparedParameter()), GridColumn.leftJoined("side")));
        Stream.of("empty polls", "work").map(GridColumn::right).forEach(columns::add);
        Stream.of(CodeCategory.values()).forEach(category -> columns.add(GridColumn.right(category.label())));
        Stream.of("ctx sw", "B/msg").map(GridColumn::right).forEach(columns::add);
        final Grid grid = new Grid(columns.toArray(GridColumn[]::new));
        final List<String> growth = new ArrayList<>();
        final List<String> largest = new ArrayList<>();
        final List<String> inflated = new ArrayList<>();
        for (final ScenarioMember member : profiles.members(scenario)) {
            for (final SideProfile profile : profiles.sides(member.key())) {
                grid.add(cells(member.name(), profile));
                largest.add(member.name() + ", " + profile.side() + ": " + largestFrames(profile));
            }
            final double inflation = inflation(member);
            if (inflation > MAX_INFLATION) {
                inflated.add(String.format(Locale.ROOT, "%s (%.1f times)", member.name(), inflation));
            }
            member.baseline()
                    .ifPresent(baseline -> growth.add(
                            member.name() + " vs " + scenario.member(baseline).name() + ": " + growth(member)));
        }
        return new DocumentTable(
                "CPU time per message: " + scenario.fullTitle(),
                grid,
                Stream.of(
                                LabeledText.of("grew", growth),
                                LabeledText.of("largest", isFull || growth.isEmpty() ? largest : List.of()),
                                LabeledText.of(
                                        "inflated",
                                        inflated.isEmpty()
                                                ? List.of()
                                                : List.of(
                                                        String.join(", ", inflated)
                                                                + ": more CPU time than the measured forks, from profiler overhead, JIT or a slower host. Use proportions, not times.")))
                        .flatMap(Function.identity())
                        .toList());
    }

    /** Returns the ratio of a row's profiled to its measured CPU time per message; NaN if the latter is unknown. */
    private double inflation(final ScenarioMember member) {
        final double profiledNs = profiles.sides(member.key()).stream()
                .mapToDouble(side -> SideProfile.totalNs(side.workNs()) + SideProfile.totalNs(side.emptyPollNs()))
                .sum();
        return profiledNs
                / (RowMetrics.value(member.row(), Metrics.CLIENT_CPU).value()
                        + RowMetrics.value(member.row(), Metrics.SERVER_CPU).value());
    }

    private static List<String> cells(final String name, final SideProfile profile) {
        final Map<CodeCategory, Double> categoriesNs = SideProfile.sumBy(profile.workNs(), CodeCategory::of);
        final double workNs = SideProfile.totalNs(categoriesNs);
        final List<String> cells = new ArrayList<>(List.of(
                name,
                profile.side(),
                NumberFormats.duration(SideProfile.totalNs(profile.emptyPollNs())),
                NumberFormats.duration(workNs)));
        for (final CodeCategory category : CodeCategory.values()) {
            cells.add(
                    workNs > 0
                            ? Math.round(100 * categoriesNs.getOrDefault(category, 0.0) / workNs) + " %"
                            : NumberFormats.NONE);
        }
        cells.add(
                Double.isFinite(profile.contextSwitches())
                        ? String.format(Locale.ROOT, "%.2f", profile.contextSwitches())
                        : NumberFormats.NONE);
        cells.add(NumberFormats.bytesPerOp(profile.allocatedBytes()));
        return cells;
    }

    private static String largestFrames(final SideProfile profile) {
        return SideProfile.sumBy(profile.workNs(), StackFrames::owner).entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_NAMED_FRAMES)
                .map(frame -> StackFrames.shortName(frame.getKey()) + ' ' + NumberFormats.duration(frame.getValue()))
                .collect(Collectors.joining(", "));
    }

    private String growth(final ScenarioMember member) {
        final List<FrameChange> changes = new ArrayList<>();
        for (final SideProfile profile : profiles.sides(member.key())) {
            final Optional<SideProfile> baseline = profiles.baseline(member, profile);
            if (baseline.isEmpty()) {
                return "not compared: each needs " + FrameChange.MIN_FORKS + " profiles of the same side.";
            }
            changes.addAll(FrameChange.between(baseline.get(), profile));
        }
        final String frames = changes.stream()
                .filter(change -> change.deltaNs() > 0)
                .sorted(Comparator.comparingDouble(FrameChange::deltaNs).reversed())
                .limit(MAX_NAMED_FRAMES)
                .map(change -> StackFrames.shortName(change.frame()) + (isJarRun ? "" : " (" + change.side() + ')')
                        + " +" + NumberFormats.duration(change.deltaNs()))
                .collect(Collectors.joining(", "));
        return frames.isEmpty() ? "no frame grew significantly." : frames + '.';
    }
}
