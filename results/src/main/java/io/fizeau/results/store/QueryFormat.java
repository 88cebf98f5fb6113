package io.fizeau.results.store;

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
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The output formats of a query result. */
public enum QueryFormat {
    /** An aligned table, for a terminal. */
    TEXT,
    /** CSV, for a spreadsheet or a notebook. */
    CSV,
    /** A JSON array with one object per row, for other programs. */
    JSON;

    /**
     * Executes a query and writes its result.
     *
     * @param maxRows the maximum number of rows in text output, or 0 for all; the other formats are always complete.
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
        private final List<String> columnNames = new ArrayList<>();
        private int rowCount;

        JsonResultHandler(final PrintWriter out) {
            this.out = out;
        }

        @Override
        public void onColumns(final List<String> columns) {
            columnNames.addAll(columns);
        }

        @Override
        public void onRow(final List<@Nullable Object> values) {
            final ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (int i = 0; i < columnNames.size(); i++) {
                object.set(columnNames.get(i), QueryValues.json(values.get(i)));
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

        private static final int COLUMN_GAP = 2;

        private final int maxRows;
        private final int screenColumns;
        private final List<String> columnNames = new ArrayList<>();
        private final List<List<@Nullable Object>> visibleRows = new ArrayList<>();
        private long rowCount;

        TextResultHandler(final int maxRows, final int screenColumns) {
            this.maxRows = maxRows;
            this.screenColumns = screenColumns;
        }

        @Override
        public void onColumns(final List<String> columns) {
            columnNames.addAll(columns);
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
            int fittingColumnCount = 0;
            int maxCellWidth = 0;
            for (final int candidate : MAX_CELL_WIDTHS) {
                maxCellWidth = candidate;
                fittingColumnCount = fittingColumnCount(candidate);
                if (fittingColumnCount == columnNames.size()) {
                    break;
                }
            }
            final Grid grid = new Grid(columns(fittingColumnCount));
            for (final List<@Nullable Object> values : visibleRows) {
                final List<String> cells = new ArrayList<>();
                for (int i = 0; i < fittingColumnCount; i++) {
                    cells.add(truncate(ControlCharacters.escape(QueryValues.displayText(values.get(i))), maxCellWidth));
                }
                grid.add(cells);
            }
            final List<String> lines = new ArrayList<>(grid.toText());
            lines.add(footer(fittingColumnCount));
            return lines;
        }

        private String footer(final int fittingColumnCount) {
            final boolean hasHiddenRows = rowCount > visibleRows.size();
            final boolean hasHiddenColumns = fittingColumnCount < columnNames.size();
            return "(" + (hasHiddenRows ? visibleRows.size() + " of " : "") + NumberFormats.pluralize(rowCount, "row")
                    + (hasHiddenColumns ? ", " + fittingColumnCount + " of " + columnNames.size() + " columns" : "")
                    + (hasHiddenRows
                            ? "; --limit 0 or --format csv for all"
                            : hasHiddenColumns ? "; --format csv for all" : "")
                    + ')';
        }

        private GridColumn[] columns(final int fittingColumnCount) {
            return IntStream.range(0, fittingColumnCount)
                    .mapToObj(i -> {
                        final boolean isNumeric =
                                visibleRows.stream().anyMatch(values -> QueryValues.isNumber(values.get(i)));
                        return isNumeric ? GridColumn.right(columnNames.get(i)) : GridColumn.left(columnNames.get(i));
                    })
                    .toArray(GridColumn[]::new);
        }

        /** Returns the number of leading columns that fit on the screen, at least one. */
        private int fittingColumnCount(final int maxCellWidth) {
            int usedWidth = -COLUMN_GAP;
            for (int i = 0; i < columnNames.size(); i++) {
                int width = columnNames.get(i).length();
                for (final List<@Nullable Object> values : visibleRows) {
                    width = Math.max(
                            width,
                            truncate(ControlCharacters.escape(QueryValues.displayText(values.get(i))), maxCellWidth)
                                    .length());
                }
                usedWidth += COLUMN_GAP + width;
                if (usedWidth > screenColumns) {
                    return Math.max(1, i);
                }
            }
            return columnNames.size();
        }

        private static String truncate(final String text, final int maxCellWidth) {
            return text.length() <= maxCellWidth ? text : text.substring(0, maxCellWidth - 1) + '\u2026';
        }
    }
}
