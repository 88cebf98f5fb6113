package io.fizeau.results.document;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The output formats of the commands. HTML is rendered by the report package. */
public enum OutputFormat {
    /** Plain text, for a terminal. */
    TEXT,
    /** CSV, for a spreadsheet or a notebook. */
    CSV,
    /** JSON, for other programs. */
    JSON,
    /** Markdown, for a README or an issue. */
    MARKDOWN;

    /** The width of the label column. */
    private static final int LABEL_WIDTH = 10;

    /**
     * Renders the result in this format, ending with a line break.
     *
     * @param isAbridged whether text and Markdown are limited to one screen; the other formats are always complete.
     */
    public String render(final CommandOutput result, final boolean isAbridged) {
        return render(result, isAbridged, false);
    }

    /** Renders the result for standard output: text has colours if that is a terminal, unless {@code NO_COLOR} is set. */
    public String renderForConsole(final CommandOutput result, final boolean isAbridged) {
        return render(
                result,
                isAbridged,
                Boolean.getBoolean("fizeau.terminal")
                        && System.getenv().getOrDefault("NO_COLOR", "").isEmpty());
    }

    String render(final CommandOutput result, final boolean isAbridged, final boolean isColoured) {
        return switch (this) {
            case TEXT -> text(result.document(isAbridged), isAbridged, isColoured);
            case CSV -> csv(result.records());
            case JSON -> result.data().json().toPrettyString() + '\n';
            case MARKDOWN -> markdown(result.document(isAbridged));
        };
    }

    private static String csv(final CsvRecords records) {
        return Csv.line(records.header())
                + records.records().stream()
                        .map(record -> Csv.line(
                                records.header().stream().map(record::csvValue).toList()))
                        .collect(Collectors.joining());
    }

    private static String text(final Document document, final boolean isAbridged, final boolean isColoured) {
        final List<String> lines = new ArrayList<>(wrap("", document.title(), document.width()));
        addLabeledLines(lines, document.header(), document.width());
        final StringBuilder text = new StringBuilder();
        for (final DocumentTable table : document.tables()) {
            lines.add("");
            if (!table.title().isEmpty()) {
                lines.addAll(wrap("", table.title(), document.width()));
            }
            text.append(ControlCharacters.escapeAndJoin(lines));
            lines.clear();
            // A grid has escaped its cells, so that only its own colours remain.
            final boolean isFitted = isAbridged && table.grid().isFitted();
            text.append(text(table.grid(), isFitted ? document.width() : Integer.MAX_VALUE, isColoured));
            addLabeledLines(lines, table.footer(), document.width());
        }
        lines.add("");
        document.footnotes().forEach(note -> lines.addAll(wrap("", note, document.width())));
        addLabeledLines(lines, document.footer(), document.width());
        return text + ControlCharacters.escapeAndJoin(lines);
    }

    private static String text(final Grid grid, final int width, final boolean isColoured) {
        final StringJoiner blocks = new StringJoiner("\n");
        for (final Grid block : grid.fittedTo(width)) {
            final List<String> plain = block.toText();
            final List<String> shown = block.toText(isColoured);
            // Only a heading, or a name on a line of its own, can still be too long.
            blocks.add(IntStream.range(0, plain.size())
                    .mapToObj(
                            i -> plain.get(i).length() > width ? wrap("", plain.get(i), width) : List.of(shown.get(i)))
                    .flatMap(List::stream)
                    .collect(Collectors.joining("\n", "", "\n")));
        }
        return blocks.toString();
    }

    /** Prints a label only on the first of consecutive lines that share it. */
    private static void addLabeledLines(final List<String> out, final List<LabeledText> labeledLines, final int width) {
        String previousLabel = "";
        for (final LabeledText labeledLine : labeledLines) {
            // A command stays on one line, so that it can be copied.
            final int maxWidth =
                    labeledLine.text().startsWith(ShellCommand.launcher() + ' ') ? Integer.MAX_VALUE : width;
            out.addAll(wrap(
                    labeledLine.label().equals(previousLabel) && !previousLabel.isEmpty() ? " " : labeledLine.label(),
                    labeledLine.text(),
                    maxWidth));
            previousLabel = labeledLine.label();
        }
    }

    private static String markdown(final Document document) {
        final List<String> out = new ArrayList<>(List.of(Markdown.bold(document.title()), ""));
        out.addAll(bullets(document.header()));
        for (final DocumentTable table : document.tables()) {
            out.add("");
            if (!table.title().isEmpty()) {
                out.addAll(List.of(Markdown.bold(table.title()), ""));
            }
            out.addAll(table.grid().toMarkdown());
            if (!table.footer().isEmpty()) {
                out.add("");
                out.addAll(bullets(table.footer()));
            }
        }
        out.add("");
        document.footnotes().forEach(note -> out.add("- " + Markdown.escape(note)));
        out.addAll(bullets(document.footer()));
        return ControlCharacters.escapeAndJoin(out);
    }

    private static List<String> bullets(final List<LabeledText> labeledLines) {
        return labeledLines.stream()
                .map(labeledLine ->
                        "- " + Markdown.escape(Phrases.joinNonEmpty(": ", labeledLine.label(), labeledLine.text())))
                .toList();
    }

    /** Wraps text to the given width, with a label before the first line. */
    private static List<String> wrap(final String label, final String text, final int width) {
        final int indent = label.isEmpty() ? 0 : LABEL_WIDTH;
        final List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(label).append(" ".repeat(Math.max(0, indent - label.length())));
        int contentStart = line.length();
        for (final String word : text.strip().split("\\s+", -1)) {
            if (line.length() > contentStart && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(label.isEmpty() ? 4 : LABEL_WIDTH));
                contentStart = line.length();
            }
            if (line.length() > contentStart) {
                line.append(' ');
            }
            line.append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
