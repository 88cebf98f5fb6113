package io.fizeau.results.report;

import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.profile.SideProfile;
import io.fizeau.results.profile.StackFrames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders stacks as a flame graph of nested HTML elements, with escaped names. Narrow frames are omitted, and the number
 * of frames is limited, which bounds the size for any input. Not thread-safe.
 */
final class FlameGraph {
    private static final double MIN_WIDTH_FRACTION = 0.003;
    private static final int MAX_FRAMES = 3_000;

    private final StringBuilder html = new StringBuilder();
    private final Function<List<String>, String> cssClass;
    private final Function<String, String> note;
    private final double totalNs;
    private int frameCount;

    private record WeightedStack(List<String> frames, double ns) {}

    private FlameGraph(
            final double totalNs, final Function<List<String>, String> cssClass, final Function<String, String> note) {
        this.totalNs = totalNs;
        this.cssClass = cssClass;
        this.note = note;
    }

    /**
     * Returns the markup, or an empty string if the stacks have no CPU time.
     *
     * @param stacksNs the CPU time per message by stack.
     * @param cssClass returns the trusted class name for a frame, given the stack that ends with it.
     * @param note returns the end of a frame's tooltip.
     */
    static String html(
            final Map<List<String>, Double> stacksNs,
            final Function<List<String>, String> cssClass,
            final Function<String, String> note) {
        final FlameGraph graph = new FlameGraph(SideProfile.totalNs(stacksNs), cssClass, note);
        if (!(graph.totalNs > 0)) {
            return "";
        }
        final List<WeightedStack> stacks = stacksNs.entrySet().stream()
                .map(stack -> new WeightedStack(StackFrames.withoutThreadStart(stack.getKey()), stack.getValue()))
                .toList();
        graph.html
                .append("<div class=\"flame\"><span>all: ")
                .append(NumberFormats.duration(graph.totalNs))
                .append("</span>");
        graph.addCallees(stacks, 0, graph.totalNs);
        return graph.html.append("</div>\n").toString();
    }

    private void addCallees(final List<WeightedStack> stacks, final int depth, final double callerNs) {
        final Map<String, List<WeightedStack>> byCallee = stacks.stream()
                .filter(stack -> stack.frames().size() > depth)
                .collect(Collectors.groupingBy(stack -> stack.frames().get(depth), TreeMap::new, Collectors.toList()));
        byCallee.forEach((frame, calleeStacks) -> {
            final double ns =
                    calleeStacks.stream().mapToDouble(WeightedStack::ns).sum();
            if (ns >= MIN_WIDTH_FRACTION * totalNs && frameCount++ < MAX_FRAMES) {
                final String tooltip = StackFrames.fullName(frame) + ": " + NumberFormats.duration(ns) + ", "
                        + NumberFormats.percent(ns / totalNs) + note.apply(frame);
                // Rounded down, so that the callees fit into one row.
                html.append("<div style=\"width:")
                        .append(Math.floor(1e4 * ns / callerNs) / 100)
                        .append("%\"><span class=\"")
                        .append(cssClass.apply(calleeStacks.get(0).frames().subList(0, depth + 1)))
                        .append("\" title=\"")
                        .append(escape(tooltip))
                        .append("\">")
                        .append(escape(StackFrames.shortName(frame)))
                        .append("</span>");
                addCallees(calleeStacks, depth + 1, ns);
                html.append("</div>");
            }
        });
    }

    private static String escape(final String text) {
        return HtmlText.escape(ControlCharacters.escape(text));
    }
}
