package io.fizeau.results.store;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.NumberFormats;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The output formats of a query result. */
public enum QueryFormat {
    /** For a terminal. */
    TEXT,
    /** For a notebook. */
    CSV,
    /** For a program: an array with one object per row. */
    JSON;

    /**
     * Executes a query and writes its result.
     *
     * @param maxRows the max number of rows in text output, or 0 for all; the other formats are always complete.
     * @param screenColumns the terminal width.
     */
    public void write(final QueryAction query, final PrintWriter out, final int maxRows, final int screenColumns) {
        switch (this) {
            case TEXT -> {
                final TextResultHandler text = new TextResultHandler(maxRows, screenColumns);
                query.execute(text);
                text.lines().forEach(out::println);
            }
            case CSV -> query.execute(new CsvResultHandler(out));
            case JSON -> {
                final JsonResultHandler json = new JsonResultHandler(out);
                query.execute(json);
                json.end();
            }
        }
        out.flush();
    }

    /** A query that can be executed once. */
    @FunctionalInterface
    public interface QueryAction {
        /** Executes the query and passes its result to the handler. */
        void execute(QueryResultHandler handler);
    }

    private record CsvResultHandler(PrintWriter out) implements QueryResultHandler {
        @Override
        public void onColumns(final List<String> columns) {
            out.print(Csv.line(columns));
        }

        @Override
        public void onRow(final List<@Nullable Object> values) {
            out.print(Csv.line(values.stream().map(QueryValues::csvText).toList()));
        }
    }

    private static final class JsonResultHandler implements QueryResultHandler {
        private final PrintWriter out;
        private final List<String> names = new ArrayList<>();
        private int rowCount;

        JsonResultHandler(final PrintWriter out) {
            this.out = out;
        }

        @Override
        public void onColumns(final List<String> columns) {
            names.addAll(columns);
        }

        @Override
        public void onRow(final List<@Nullable Object> values) {
            final ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (int i = 0; i < names.size(); i++) {
                object.set(names.get(i), QueryValues.json(values.get(i)));
            }
            out.print((rowCount++ == 0 ? "[\n" : ",\n") + object);
        }

        void end() {
            out.println(rowCount == 0 ? "[]" : "\n]");
        }
    }

    /** Fits a result to one screen and states what was omitted. Not thread-safe or reusable. */
    private static final class TextResultHandler implements QueryResultHandler {
        /** The cell width limits, tried in order until all columns fit. */
        private static final List<Integer> MAX_CELL_WIDTHS = List.of(60, 40, 28);

        private static final int GAP = 2;

        private final int maxRows;
        private final int screenColumns;
        private final List<String> names = new ArrayList<>();
        private final List<List<@Nullable Object>> visibleRows = new ArrayList<>();
        private long rowCount;

        TextResultHandler(final int maxRows, final int screenColumns) {
            this.maxRows = maxRows;
            this.screenColumns = screenColumns;
        }

        @Override
        public void onColumns(final List<String> columns) {
            names.addAll(columns);
        }

        @Override
        public void onRow(final List<@Nullable Object> values) {
            rowCount++;
            if (maxRows == 0 || rowCount <= maxRows) {
                visibleRows.add(values);
            }
        }

        /** Returns the table and its footer. */
        List<String> lines() {
            int fittingColumns = 0;
            int maxCellWidth = 0;
            for (final int candidate : MAX_CELL_WIDTHS) {
                maxCellWidth = candidate;
                fittingColumns = fittingColumns(candidate);
                if (fittingColumns == names.size()) {
                    break;
                }
            }
            final Grid grid = new Grid(columns(fittingColumns));
            for (final List<@Nullable Object> values : visibleRows) {
                final List<String> cells = new ArrayList<>();
                for (int i = 0; i < fittingColumns; i++) {
                    cells.add(truncate(ControlCharacters.escape(QueryValues.displayText(values.get(i))), maxCellWidth));
                }
                grid.add(cells);
            }
            final List<String> lines = new ArrayList<>(grid.text());
            lines.add(footer(fittingColumns));
            return lines;
        }

        private String footer(final int fittingColumns) {
            final boolean hasHiddenRows = rowCount > visibleRows.size();
            final boolean hasHiddenColumns = fittingColumns < names.size();
            return "(" + (hasHiddenRows ? visibleRows.size() + " of " : "") + NumberFormats.pluralize(rowCount, "row")
                    + (hasHiddenColumns ? ", " + fittingColumns + " of " + names.size() + " columns" : "")
                    + (hasHiddenRows
                            ? "; --limit 0 or --format csv for all"
                            : hasHiddenColumns ? "; --format csv for all" : "")
                    + ')';
        }

        private GridColumn[] columns(final int fittingColumns) {
            return IntStream.range(0, fittingColumns)
                    .mapToObj(i -> {
                        final boolean isNumeric =
                                visibleRows.stream().anyMatch(values -> QueryValues.isNumber(values.get(i)));
                        return isNumeric ? GridColumn.right(names.get(i)) : GridColumn.left(names.get(i));
                    })
                    .toArray(GridColumn[]::new);
        }

        /** Returns the number of leading columns that fit on the screen, at least one. */
        private int fittingColumns(final int maxCellWidth) {
            int used = -GAP;
            for (int i = 0; i < names.size(); i++) {
                int width = names.get(i).length();
                for (final List<@Nullable Object> values : visibleRows) {
                    width = Math.max(
                            width,
                            truncate(ControlCharacters.escape(QueryValues.displayText(values.get(i))), maxCellWidth)
                                    .length());
                }
                used += GAP + width;
                if (used > screenColumns) {
                    return Math.max(1, i);
                }
            }
            return names.size();
        }

        private static String truncate(final String text, final int maxCellWidth) {
            return text.length() <= maxCellWidth ? text : text.substring(0, maxCellWidth - 1) + '\u2026';
        }
    }
}
