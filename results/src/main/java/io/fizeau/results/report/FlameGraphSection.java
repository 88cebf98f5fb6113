package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.profile.CodeCategory;
import io.fizeau.results.profile.FrameChange;
import io.fizeau.results.profile.RunProfiles;
import io.fizeau.results.profile.SideProfile;
import io.fizeau.results.profile.StackFrames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The flame graphs of a report: the work, its difference from the baseline, and the empty polls of each side. */
final class FlameGraphSection {
    private static final int MAX_LISTED_CHANGES = 12;

    private FlameGraphSection() {}

    /** Adds the section if the run has profiles. */
    static void write(final PageBuilder page, final RunEvaluation evaluation) {
        final RunProfiles profiles = new RunProfiles(evaluation.run());
        if (profiles.profilers().isEmpty()) {
            return;
        }
        final boolean isJarRun = evaluation.run().manifest().isJarRun();
        page.section("flamegraphs", "Flame graphs");
        page.paragraph("A frame's width is its CPU time per " + (isJarRun ? "operation" : "message")
                + ", and its callees are above it. Point at a frame for its"
                + " time, and click it to zoom. A differential graph colours the methods whose self time, including their"
                + " calls into the JDK and the kernel, changed significantly.");
        final StringBuilder keys = new StringBuilder("<div class=\"keys\">");
        Stream.of(CodeCategory.values())
                .filter(category -> !isJarRun || category != CodeCategory.TRANSPORT)
                .forEach(category -> keys.append(key(cssClass(category), category.label())));
        page.rawHtml(keys + key("grew", "grew") + key("shrank", "shrank") + "</div>\n");
        for (final Scenario scenario : evaluation.scenarios()) {
            for (final ScenarioMember member : profiles.members(scenario)) {
                for (final SideProfile profile : profiles.sides(member.key())) {
                    page.subtitle(member.name() + (isJarRun ? "" : ", " + profile.side()) + " (" + scenario.fullTitle()
                            + ')');
                    writeSide(page, profile, isJarRun);
                    profiles.baseline(member, profile).ifPresent(baseline -> {
                        page.paragraph("Differential against "
                                + scenario.member(member.baseline().orElseThrow())
                                        .name() + ':');
                        writeDifferential(page, baseline, profile);
                    });
                }
            }
        }
    }

    private static String key(final String cssClass, final String label) {
        return "<span><i class=\"" + cssClass + "\"></i>" + label + "</span>";
    }

    private static String cssClass(final CodeCategory category) {
        return category.name().toLowerCase(Locale.ROOT);
    }

    private static void writeSide(final PageBuilder page, final SideProfile profile, final boolean isJarRun) {
        final Map<List<String>, Double> workNs = profile.workNs();
        final Map<List<String>, Double> emptyPollNs = profile.emptyPollNs();
        final String costs = isJarRun
                ? "Per operation: " + NumberFormats.duration(SideProfile.totalNs(workNs)) + " of CPU time"
                : "Per message: " + NumberFormats.duration(SideProfile.totalNs(workNs)) + " of work, "
                        + NumberFormats.duration(SideProfile.totalNs(emptyPollNs)) + " of empty polls, "
                        + NumberFormats.significant(profile.contextSwitches()) + " context switches, "
                        + NumberFormats.bytesPerOp(profile.allocatedBytes()) + " B allocated";
        page.paragraph(
                costs + ". Mean of " + NumberFormats.pluralize(profile.forks().size(), "fork") + '.');
        page.rawHtml(byCategory(workNs));
        if (!emptyPollNs.isEmpty()) {
            page.details("Empty polls", () -> page.rawHtml(byCategory(emptyPollNs)));
        }
    }

    private static String byCategory(final Map<List<String>, Double> stacksNs) {
        return FlameGraph.html(stacksNs, stack -> cssClass(CodeCategory.of(stack)), frame -> "");
    }

    /** Matches methods by name instead of by call path, because a layer or a lambda changes the paths of all its callees. */
    private static void writeDifferential(
            final PageBuilder page, final SideProfile baseline, final SideProfile profile) {
        final List<FrameChange> changes = FrameChange.between(baseline, profile);
        final Map<String, String> classes = new HashMap<>();
        changes.forEach(change -> classes.put(change.frame(), change.deltaNs() > 0 ? "grew" : "shrank"));
        final Map<String, Double> baselineNs = SideProfile.sumBy(baseline.workNs(), StackFrames::owner);
        final Map<String, Double> ownNs = SideProfile.sumBy(profile.workNs(), StackFrames::owner);
        page.rawHtml(FlameGraph.html(
                profile.workNs(),
                stack -> classes.getOrDefault(StackFrames.owner(stack), "unchanged"),
                frame -> ownNs.containsKey(frame)
                        ? "; self time " + NumberFormats.duration(ownNs.get(frame)) + ", baseline "
                                + NumberFormats.duration(baselineNs.getOrDefault(frame, 0.0))
                        : ""));
        if (changes.isEmpty()) {
            page.paragraph("No frame changed significantly.");
            return;
        }
        page.table(
                List.of("frame", "baseline", "self time", "change"),
                changes.stream()
                        .sorted(Comparator.comparingDouble(change -> -Math.abs(change.deltaNs())))
                        .limit(MAX_LISTED_CHANGES)
                        .map(change -> List.of(
                                StackFrames.shortName(change.frame()),
                                NumberFormats.duration(change.baselineNs()),
                                NumberFormats.duration(change.valueNs()),
                                (change.deltaNs() > 0 ? "+" : "") + NumberFormats.duration(change.deltaNs())))
                        .toList());
    }
}
