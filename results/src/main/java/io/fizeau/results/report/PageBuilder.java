package io.fizeau.results.report;

import io.fizeau.results.compare.RegressionGate;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.results.run.Manifest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Builds the HTML body of a report, escaping all text. Not thread-safe. */
final class PageBuilder {
    /** The maximum length of a table cell that is kept on one line. Longer cells may wrap. */
    private static final int MAX_UNWRAPPED_LENGTH = 40;

    private final StringBuilder body = new StringBuilder();
    private final List<Chart> charts = new ArrayList<>();
    private final Map<String, String> sections = new LinkedHashMap<>();

    /** Starts a section and adds it to the table of contents. */
    void section(final String id, final String title) {
        if (!sections.isEmpty()) {
            body.append("</section>\n");
        }
        sections.put(id, title);
        body.append("<section id=\"").append(id).append("\">\n").append(HtmlText.element("h2", title));
    }

    /** Adds a section of charts, unless it has none. */
    void section(final ChartSection section) {
        if (!section.groups().isEmpty()) {
            section(section.id(), section.title());
            paragraph(section.introduction());
            section.groups().forEach(this::group);
        }
    }

    private void group(final ChartGroup group) {
        switch (group.display()) {
            case OPEN -> group.charts().forEach(this::chart);
            case PANELS -> horizontal(group.charts(), "");
            case CHOICE -> choice(group.charts());
            case COLLAPSED -> details(group.summary(), () -> group.charts().forEach(this::chart));
            case OMITTED -> {}
        }
    }

    /** Adds charts of which a control shows one. */
    private void choice(final List<Chart> choices) {
        if (choices.size() == 1) {
            chart(choices.get(0));
            return;
        }
        body.append("<div class=\"choice\"><label>metric <select autocomplete=\"off\">");
        choices.forEach(
                chart -> body.append(HtmlText.element("option", chart.y().label())));
        body.append("</select></label>\n");
        for (int i = 0; i < choices.size(); i++) {
            body.append(i == 0 ? "<div>" : "<div hidden>");
            chart(choices.get(i));
            body.append("</div>\n");
        }
        body.append("</div>\n");
    }

    /** Adds both layouts of horizontal charts; the style sheet shows the one that fits. */
    private void horizontal(final List<Chart> panels, final String caption) {
        openFigure("", panels.get(0).title(), caption);
        body.append("<div class=\"horizontal\">")
                .append(new HorizontalSvg(false).add("", panels).element("class=\"beside\""))
                .append(new HorizontalSvg(true).add("", panels).element("class=\"above\""))
                .append("</div></figure>\n");
    }

    private void openFigure(final String attributes, final String title, final String caption) {
        body.append("<figure")
                .append(attributes)
                .append("><figcaption>")
                .append(HtmlText.element("strong", title))
                .append(caption.isEmpty() ? "" : ' ' + HtmlText.escape(caption))
                .append("</figcaption>");
    }

    void subtitle(final String text) {
        body.append(HtmlText.element("h3", text));
    }

    void paragraph(final String text) {
        if (!text.isEmpty()) {
            body.append(HtmlText.element("p", text));
        }
    }

    /** Adds the command that made a run, if it is known. */
    void command(final Manifest manifest) {
        if (!manifest.commandLine().isEmpty()) {
            body.append("<p class=\"command\">")
                    .append(HtmlText.escape("fizeau " + ShellCommand.quoted(manifest.commandLine())))
                    .append("</p>\n");
        }
    }

    /** Adds a highlighted warning. */
    void warning(final String text) {
        body.append("<p class=\"warning\">").append(HtmlText.escape(text)).append("</p>\n");
    }

    /** Adds the outcome of a regression gate and its reasons, in the words of the terminal. */
    void gate(final RegressionGate gate) {
        final List<String> lines = gate.lines();
        body.append("<div class=\"gate ").append(cssClass(gate.outcome())).append("\">");
        paragraph(lines.get(0));
        list(lines.subList(1, lines.size()));
        paragraph(gate.rule());
        body.append("</div>\n");
    }

    void list(final List<String> items) {
        list("<ul>\n", items);
    }

    /** Adds footnotes in a smaller font and multiple columns. */
    void notes(final List<String> items) {
        list("<ul class=\"notes\">\n", items);
    }

    private void list(final String openingTag, final List<String> items) {
        if (!items.isEmpty()) {
            body.append(openingTag);
            items.forEach(item -> body.append(HtmlText.element("li", item)).append('\n'));
            body.append("</ul>\n");
        }
    }

    /** Adds the summary of a document. */
    void summary(final Document document) {
        document.header().stream().filter(PageBuilder::isSummary).forEach(line -> paragraph(line.text()));
    }

    private static boolean isSummary(final LabeledText line) {
        return List.of(Document.SUMMARY_LABEL, Document.DECISION_LABEL).contains(line.label());
    }

    /** Adds a document, without its title and summary. */
    void document(final Document document) {
        definitions(document.header().stream().filter(line -> !isSummary(line)).toList());
        for (final DocumentTable table : document.tables()) {
            if (!table.title().isEmpty()) {
                subtitle(table.title());
            }
            grid(table.grid());
            table.footer().forEach(line -> paragraph(line.label() + ": " + line.text()));
        }
        notes(document.footnotes());
        definitions(document.footer().stream()
                // These lines have the run's path, which a reader of the report may lack.
                .filter(line -> !line.label().equals("run") && !line.label().equals("details"))
                .toList());
    }

    /** Adds a definition list. */
    private void definitions(final List<LabeledText> lines) {
        if (!lines.isEmpty()) {
            body.append("<dl>\n");
            String previousLabel = "";
            for (final LabeledText line : lines) {
                body.append(HtmlText.element("dt", line.label().equals(previousLabel) ? "" : line.label()))
                        .append(HtmlText.element("dd", line.text()));
                previousLabel = line.label();
            }
            body.append("</dl>\n");
        }
    }

    /** Adds a table, with the colours that it has on a terminal. */
    void grid(final Grid grid) {
        final List<GridColumn> columns = grid.columns();
        openTable(columns);
        final List<List<String>> rows = grid.rows();
        for (int row = 0; row < rows.size(); row++) {
            final List<String> cells = rows.get(row);
            if (cells.size() == 1) {
                body.append("<tr class=\"group\"><th scope=\"rowgroup\" colspan=\"")
                        .append(columns.size())
                        .append("\">")
                        .append(HtmlText.escape(cells.get(0)))
                        .append("</th></tr>\n");
                continue;
            }
            final Highlight highlight = grid.highlight(row);
            body.append(highlight == Highlight.NONE ? "<tr>" : "<tr class=\"" + cssClass(highlight) + "\">");
            for (int i = 0; i < cells.size(); i++) {
                cell("td", "td", columns.get(i).isLeftAligned(), cells.get(i));
            }
            body.append("</tr>\n");
        }
        closeTable();
    }

    private static String cssClass(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private void cell(
            final String openingTagContent, final String tagName, final boolean isLeftAligned, final String text) {
        final String cssClasses = (isLeftAligned ? "l" : "")
                + (text.startsWith("    ") ? " nested" : "")
                + (text.length() > MAX_UNWRAPPED_LENGTH ? " text" : "");
        body.append('<').append(openingTagContent);
        if (!cssClasses.isEmpty()) {
            body.append(" class=\"").append(cssClasses.strip()).append('"');
        }
        body.append('>')
                .append(HtmlText.escape(text))
                .append("</")
                .append(tagName)
                .append('>');
    }

    private void openTable(final List<GridColumn> columns) {
        // A table wider than the screen scrolls horizontally; tabindex enables keyboard scrolling.
        body.append("<div class=\"wide\" tabindex=\"0\"><table");
        // On a phone, a last column of text, such as the verdicts, moves below the numbers.
        if (columns.size() > 2 && columns.get(columns.size() - 1).isLeftAligned()) {
            body.append(" class=\"folded\" style=\"--columns:")
                    .append(columns.size() - 1)
                    .append('"');
        }
        body.append(">\n<thead><tr>");
        columns.forEach(column -> cell("th scope=\"col\"", "th", column.isLeftAligned(), column.heading()));
        body.append("</tr></thead>\n<tbody>\n");
    }

    private void closeTable() {
        body.append("</tbody></table></div>\n");
    }

    /** Adds a plain left-aligned table. */
    void table(final List<String> headings, final List<List<String>> rows) {
        openTable(headings.stream().map(GridColumn::left).toList());
        for (final List<String> row : rows) {
            body.append("<tr>");
            row.forEach(text -> cell("td", "td", true, text));
            body.append("</tr>\n");
        }
        closeTable();
    }

    /** Adds a collapsed section. */
    void details(final String summary, final Runnable content) {
        body.append("<details>").append(HtmlText.element("summary", summary));
        content.run();
        body.append("</details>\n");
    }

    /** Adds markup, which must already be escaped. */
    void rawHtml(final String html) {
        body.append(html);
    }

    /** Adds a horizontal chart, or placeholders that the script fills with a chart and its table. Skips an empty chart. */
    void chart(final Chart chart) {
        if (!chart.isDrawable()) {
            return;
        }
        if (chart.isHorizontal()) {
            horizontal(List.of(chart), chart.caption());
            return;
        }
        plot(chart, "");
        chart.below().filter(Chart::isDrawable).ifPresent(panel -> plot(panel, " data-below"));
    }

    private void plot(final Chart chart, final String attributes) {
        openFigure(" data-chart=\"" + charts.size() + '"' + attributes, chart.title(), chart.caption());
        body.append("<div class=\"plot\" tabindex=\"0\" role=\"group\" aria-label=\"")
                .append(
                        HtmlText.escape(
                                "Chart: " + chart.title()
                                        + ". The arrow keys show the values, plus and minus zoom, and 0 resets the zoom; a table follows."))
                .append("\"></div><div class=\"legend\"></div>");
        body.append("<details><summary>as a table</summary></details></figure>\n");
        charts.add(chart.withoutPanel());
    }

    List<Chart> charts() {
        return List.copyOf(charts);
    }

    String tableOfContents() {
        final StringBuilder links = new StringBuilder();
        sections.forEach((id, title) -> links.append("<a href=\"#")
                .append(id)
                .append("\">")
                .append(HtmlText.escape(title))
                .append("</a> "));
        return links.toString();
    }

    String body() {
        return body + (sections.isEmpty() ? "" : "</section>\n");
    }
}
