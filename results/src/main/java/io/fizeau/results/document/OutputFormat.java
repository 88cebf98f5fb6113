package io.fizeau.results.document;

import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The forms in which the commands write an answer. HTML is written by the report. */
public enum OutputFormat {
    /** For a terminal. */
    TEXT,
    /** For a notebook. */
    CSV,
    /** For a program. */
    JSON,
    /** For a README or an issue. */
    MARKDOWN;

    /** The columns that a name before running text takes. */
    private static final int INDENT = 10;

    /**
     * {@return the answer in this form, ending in a line break}
     *
     * @param isShort whether text leaves out what does not fit on one screen; the other forms are always complete.
     */
    public String write(final Answer answer, final boolean isShort) {
        return switch (this) {
            case TEXT -> text(answer.document(isShort));
            case CSV -> csv(answer.records());
            case JSON -> answer.data().json().toPrettyString() + '\n';
            case MARKDOWN -> markdown(answer.document(false));
        };
    }

    private static String csv(final Records records) {
        return Csv.line(records.header())
                + records.records().stream()
                        .map(record -> Csv.line(
                                records.header().stream().map(record::text).toList()))
                        .collect(Collectors.joining());
    }

    private static String text(final Document document) {
        final List<String> out = new ArrayList<>(wrapped("", document.title(), document.width()));
        addFacts(out, document.facts(), document.width());
        for (final Document.Table table : document.tables()) {
            out.add("");
            if (!table.title().isEmpty()) {
                out.add(table.title());
            }
            out.addAll(table.grid().text());
            addFacts(out, table.remarks(), document.width());
        }
        out.add("");
        document.notes().forEach(note -> out.addAll(wrapped("", note, document.width())));
        addFacts(out, document.remarks(), document.width());
        return ControlCharacters.joined(out);
    }

    /** A name stands before the first of its facts only. */
    private static void addFacts(final List<String> out, final List<Fact> facts, final int width) {
        String name = "";
        for (final Fact fact : facts) {
            // A command stays on one line, so that it can be copied.
            final int most = fact.text().matches("(printf .* && )?\\./fizeau .*") ? Integer.MAX_VALUE : width;
            out.addAll(wrapped(fact.name().equals(name) ? " " : fact.name(), fact.text(), most));
            name = fact.name();
        }
    }

    private static String markdown(final Document document) {
        final List<String> out = new ArrayList<>(List.of("**" + document.title() + "**", ""));
        out.addAll(bullets(document.facts()));
        for (final Document.Table table : document.tables()) {
            out.add("");
            if (!table.title().isEmpty()) {
                out.addAll(List.of("**" + table.title() + "**", ""));
            }
            out.addAll(table.grid().markdown());
            if (!table.remarks().isEmpty()) {
                out.add("");
                out.addAll(bullets(table.remarks()));
            }
        }
        out.add("");
        document.notes().forEach(note -> out.add("- " + note));
        out.addAll(bullets(document.remarks()));
        return ControlCharacters.joined(out);
    }

    private static List<String> bullets(final List<Fact> facts) {
        return facts.stream()
                .map(fact -> "- " + fact.name() + ": " + fact.text())
                .toList();
    }

    /** Running text in lines of a width, with a name before the first. */
    private static List<String> wrapped(final String name, final String text, final int width) {
        final int indent = name.isEmpty() ? 0 : INDENT;
        final List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(name).append(" ".repeat(Math.max(0, indent - name.length())));
        int content = line.length();
        for (final String word : text.strip().split("\\s+", -1)) {
            if (line.length() > content && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(name.isEmpty() ? 4 : INDENT));
                content = line.length();
            }
            if (line.length() > content) {
                line.append(' ');
            }
            line.append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
