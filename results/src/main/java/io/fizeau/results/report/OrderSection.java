package io.fizeau.results.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The report section with the execution order and failures: one line per round and one square per fork. Stateless. */
final class OrderSection {
    private OrderSection() {}

    static void write(final PageBuilder page, final Run run) {
        final List<ForkEntry> forks = run.rows().stream()
                .flatMap(row -> row.forks().stream())
                .map(ForkResult::entry)
                .sorted(Comparator.comparingInt(ForkEntry::index))
                .toList();
        final Map<Integer, List<ForkEntry>> rounds = new TreeMap<>();
        forks.forEach(fork ->
                rounds.computeIfAbsent(fork.round(), round -> new ArrayList<>()).add(fork));
        final long failedCount = forks.stream().filter(fork -> !fork.ok()).count();
        page.paragraph(forks.size() + " forks in " + NumberFormats.pluralize(rounds.size(), "round")
                + ", in execution order from left to right; "
                + (failedCount == 0 ? "none failed." : failedCount + " failed (x)."));
        final Map<String, Integer> rowIndexes = new LinkedHashMap<>();
        forks.forEach(fork -> rowIndexes.putIfAbsent(label(fork), rowIndexes.size()));
        page.rawHtml("<div class=\"rounds\" data-rows=\""
                + HtmlText.escape(rowStyles(forks, rowIndexes).toString()) + "\">\n");
        // A sweep has no rounds: each rate depends on the previous result.
        if (run.manifest().sweep().isPresent() || rounds.size() == forks.size()) {
            writeRound(page, "all", forks, rowIndexes);
        } else {
            rounds.forEach((round, entries) -> writeRound(page, "round " + (round + 1), entries, rowIndexes));
        }
        page.rawHtml("</div>\n");
        writeLegend(page, forks);
        if (failedCount > 0) {
            page.table(
                    List.of("order", "round", "row", "failure reason"),
                    forks.stream()
                            .filter(fork -> !fork.ok())
                            .map(OrderSection::cells)
                            .toList());
        }
    }

    /** Returns the label and colour of each row's squares. */
    private static ArrayNode rowStyles(final List<ForkEntry> forks, final Map<String, Integer> rowIndexes) {
        final Map<String, String> colours = new HashMap<>();
        forks.forEach(fork -> colours.putIfAbsent(label(fork), TransportColours.of(colourName(fork))));
        final ArrayNode rowStyles = JsonNodeFactory.instance.arrayNode();
        rowIndexes.keySet().forEach(label -> rowStyles.addArray().add(label).add(colours.get(label)));
        return rowStyles;
    }

    /**
     * Writes a compact list that the script expands into squares. Markup for thousands of forks would dominate the page
     * size.
     */
    private static void writeRound(
            final PageBuilder page,
            final String name,
            final List<ForkEntry> forks,
            final Map<String, Integer> rowIndexes) {
        page.rawHtml("<div data-forks=\""
                + forks.stream()
                        .map(fork -> fork.index() + ":" + rowIndexes.get(label(fork)) + (fork.ok() ? "" : "x"))
                        .collect(Collectors.joining(" "))
                + "\"><span>" + name + "</span></div>\n");
    }

    private static void writeLegend(final PageBuilder page, final List<ForkEntry> forks) {
        final Map<String, String> colours = new LinkedHashMap<>();
        forks.forEach(fork -> colours.putIfAbsent(colourName(fork), TransportColours.of(colourName(fork))));
        page.rawHtml("<p class=\"keys\">");
        colours.forEach((name, colour) ->
                page.rawHtml("<span><i style=\"background:" + colour + "\"></i>" + HtmlText.escape(name) + "</span> "));
        page.rawHtml("</p>\n");
    }

    /** Returns the colour key: the transport name without options, or the benchmark if there is no transport. */
    private static String colourName(final ForkEntry fork) {
        final String spec = fork.key().transport();
        return spec.isEmpty() ? fork.key().simpleName() : spec.replaceFirst("[?+].*", "");
    }

    private static List<String> cells(final ForkEntry fork) {
        return List.of(
                "" + fork.index(),
                "" + (fork.round() + 1),
                label(fork),
                fork.reason().isEmpty() ? "no reason given" : fork.reason());
    }

    /** Returns the benchmark and the parameters that usually distinguish rows. */
    private static String label(final ForkEntry fork) {
        final StringBuilder label = new StringBuilder(fork.key().simpleName());
        for (final String name :
                List.of("transport", "rate", "sends", "impair", "congestion", "subscribers", "slowSubscriber")) {
            final String value = fork.key().param(name);
            if (!value.isEmpty() && !value.equals("none") && !value.equals("host")) {
                label.append(' ').append(name.equals("transport") ? value : name + '=' + value);
            }
        }
        final boolean hasSize = !fork.key().param("messageBytes").isEmpty();
        return Document.joinNonEmpty(
                ", ", label.toString(), hasSize ? fork.key().workloadLabel() : "");
    }
}
