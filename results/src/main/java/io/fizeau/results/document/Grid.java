package io.fizeau.results.document;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of text cells, with optional headings that span all columns. Control characters are escaped. Not thread-safe
 * or reusable.
 */
public final class Grid {
    private static final String PHRASE_BREAK = "(?<=[;,:]) | (?=\\(|vs )";

    /** A column that is this wide holds any phrase of a verdict, and may break a longer one between words. */
    private static final int MIN_PARAGRAPH_WIDTH = 32;

    private final List<GridColumn> columns;
    private final Map<Integer, Highlight> highlights = new HashMap<>();
    private final List<List<String>> rows = new ArrayList<>();
    private int maxFirstWidth = Integer.MAX_VALUE;
    private boolean isFitted = true;

    /** Creates an empty grid with the given columns, from left to right. */
    public Grid(final GridColumn... columns) {
        this.columns = List.of(columns);
    }

    /** Adds a row with one cell per column. */
    public void add(final List<String> cells) {
        add(cells, Highlight.NONE);
    }

    /** Adds a row with one cell per column, whose last cell a terminal may colour. */
    public void add(final List<String> cells, final Highlight highlight) {
        highlights.put(rows.size(), highlight);
        if (cells.size() != columns.size()) {
            throw new IllegalArgumentException(cells.size() + " cells for " + columns.size() + " columns");
        }
        rows.add(cells.stream().map(ControlCharacters::escape).toList());
    }

    /** Adds a heading that spans all columns and does not affect their widths. */
    public void addHeading(final String text) {
        rows.add(List.of(ControlCharacters.escape(text)));
    }

    /** In plain text, gives a first cell with more characters a line of its own, above the rest of its row. */
    public void limitFirstColumn(final int maxWidth) {
        maxFirstWidth = maxWidth;
    }

    /** In plain text, keeps each row on one line however wide it is, as suits a long listing. */
    public void keepLinesWhole() {
        isFitted = false;
    }

    boolean isFitted() {
        return isFitted;
    }

    /**
     * Returns a grid without as many columns as exceed a width, from the second last to the left. The first two and the last
     * column always remain.
     */
    public Grid narrowedTo(final int maxWidth) {
        if (columns.size() <= 3 || width() <= maxWidth) {
            return this;
        }
        final Grid narrower = new Grid(withoutSecondLast(columns).toArray(GridColumn[]::new));
        rows.forEach(cells -> narrower.rows.add(cells.size() == 1 ? cells : withoutSecondLast(cells)));
        narrower.highlights.putAll(highlights);
        narrower.maxFirstWidth = maxFirstWidth;
        return narrower.narrowedTo(maxWidth);
    }

    /**
     * Returns grids with all cells of this one, each within a width. The first remedy that suffices applies: the last column
     * continues on further lines between its phrases; long first cells get lines of their own; the columns are divided among
     * several grids, which repeat the first and those joined to it.
     */
    public List<Grid> fittedTo(final int maxWidth) {
        if (columns.size() < 2 || width() <= maxWidth) {
            return List.of(this);
        }
        final int[] all = IntStream.range(0, columns.size()).toArray();
        for (final int firstWidth : new int[] {maxFirstWidth, maxWidth / 3, maxWidth / 5}) {
            final Grid wrapped = select(all, firstWidth).withWrappedLastColumn(maxWidth);
            if (wrapped.width() <= maxWidth) {
                return List.of(wrapped);
            }
        }
        final List<Grid> blocks = new ArrayList<>();
        for (int start = keyColumnCount(); start < columns.size(); ) {
            int end = start + 1;
            while (end < columns.size()
                    && (columns.get(end).isJoined()
                            || block(start, end + 1, maxWidth).width() <= maxWidth)) {
                end++;
            }
            blocks.add(block(start, end, maxWidth).withWrappedLastColumn(maxWidth));
            start = end;
        }
        return blocks;
    }

    /** Returns how many columns name a row: the first, and those that are joined to it. */
    private int keyColumnCount() {
        int count = 1;
        while (count < columns.size() - 1 && columns.get(count).isJoined()) {
            count++;
        }
        return count;
    }

    private Grid block(final int start, final int end, final int maxWidth) {
        return select(
                IntStream.concat(IntStream.range(0, keyColumnCount()), IntStream.range(start, end))
                        .toArray(),
                maxWidth / 2);
    }

    /** Returns a grid with some columns, and without the rows that are empty in them. */
    private Grid select(final int[] indexes, final int firstWidth) {
        final Grid grid = new Grid(Arrays.stream(indexes).mapToObj(columns::get).toArray(GridColumn[]::new));
        grid.maxFirstWidth = Math.min(maxFirstWidth, firstWidth);
        final boolean hasLastColumn = indexes[indexes.length - 1] == columns.size() - 1;
        for (int i = 0; i < rows.size(); i++) {
            final List<String> row = rows.get(i);
            final List<String> cells = row.size() == 1
                    ? row
                    : Arrays.stream(indexes).mapToObj(row::get).toList();
            if (cells.stream().anyMatch(cell -> !cell.isEmpty())) {
                grid.highlights.put(grid.rows.size(), hasLastColumn ? highlight(i) : Highlight.NONE);
                grid.rows.add(cells);
            }
        }
        return grid;
    }

    private Grid withWrappedLastColumn(final int maxWidth) {
        final int last = columns.size() - 1;
        if (!columns.get(last).isLeftAligned() || columns.get(last).isJoined()) {
            return this;
        }
        final int[] widths = widths();
        final int room = maxWidth
                - IntStream.range(0, last)
                        .map(i -> widths[i] + (columns.get(i + 1).isJoined() ? 1 : 2))
                        .sum();
        final List<String> heading = wrap(columns.get(last).heading(), room);
        final List<GridColumn> newColumns = new ArrayList<>(columns);
        newColumns.set(last, GridColumn.left(heading.get(0)));
        final Grid grid = new Grid(newColumns.toArray(GridColumn[]::new));
        grid.maxFirstWidth = maxFirstWidth;
        grid.addLines(Collections.nCopies(columns.size(), ""), heading.subList(1, heading.size()), Highlight.NONE);
        for (int i = 0; i < rows.size(); i++) {
            final List<String> row = rows.get(i);
            if (row.size() == 1) {
                grid.rows.add(row);
            } else {
                grid.addLines(row, wrap(row.get(last), room), highlight(i));
            }
        }
        return grid;
    }

    private void addLines(final List<String> row, final List<String> lastCellLines, final Highlight highlight) {
        final List<String> cells = new ArrayList<>(row);
        for (final String line : lastCellLines) {
            cells.set(cells.size() - 1, line);
            highlights.put(rows.size(), highlight);
            rows.add(List.copyOf(cells));
            Collections.fill(cells, "");
        }
    }

    private static List<String> wrap(final String text, final int width) {
        final List<String> lines = new ArrayList<>();
        final List<String> parts = Stream.of(text.split(PHRASE_BREAK, -1))
                .flatMap(phrase -> phrase.length() > width && width >= MIN_PARAGRAPH_WIDTH
                        ? Stream.of(phrase.split(" ", -1))
                        : Stream.of(phrase))
                .toList();
        for (final String part : parts) {
            final int last = lines.size() - 1;
            if (last >= 0 && lines.get(last).length() + 1 + part.length() <= width) {
                lines.set(last, lines.get(last) + ' ' + part);
            } else {
                lines.add(part);
            }
        }
        return lines;
    }

    private static <T> List<T> withoutSecondLast(final List<T> list) {
        final List<T> copy = new ArrayList<>(list);
        copy.remove(list.size() - 2);
        return copy;
    }

    /** Returns the columns from left to right. */
    public List<GridColumn> columns() {
        return columns;
    }

    /** Returns the rows from top to bottom. A row has one cell per column, or a single cell if it is a heading. */
    public List<List<String>> rows() {
        return List.copyOf(rows);
    }

    /** Returns the meaning of the last cell of a row, given its index in {@link #rows()}. */
    public Highlight highlight(final int row) {
        return highlights.getOrDefault(row, Highlight.NONE);
    }

    /** Renders the grid as plain text with a header row. Each column is as wide as its widest cell. */
    public List<String> toText() {
        return toText(false);
    }

    /** Returns the length of the longest line of {@link #toText()}, without the headings that span all columns. */
    public int width() {
        final int[] widths = widths();
        return Stream.concat(
                        Stream.of(headingLine(widths)),
                        rows.stream()
                                .filter(cells -> cells.size() > 1)
                                .map(cells -> align(alignedCells(cells), widths)))
                .mapToInt(String::length)
                .max()
                .orElseThrow();
    }

    private boolean hasLongFirstCell(final List<String> cells) {
        return cells.size() > 1 && cells.get(0).length() > maxFirstWidth;
    }

    private List<String> alignedCells(final List<String> cells) {
        return hasLongFirstCell(cells)
                ? Stream.concat(Stream.of(""), cells.stream().skip(1)).toList()
                : cells;
    }

    private int[] widths() {
        final int[] widths = new int[columns.size()];
        for (final List<String> cells : rows) {
            for (int i = 0; cells.size() > 1 && i < widths.length; i++) {
                widths[i] = Math.max(widths[i], alignedCells(cells).get(i).length());
            }
        }
        for (int i = 0; i < widths.length; i = headingEnd(i)) {
            widths[headingEnd(i) - 1] += Math.max(0, columns.get(i).heading().length() - headingWidth(i, widths));
        }
        return widths;
    }

    /** Returns the index after the last column that a heading covers. */
    private int headingEnd(final int column) {
        int end = column + 1;
        while (end < columns.size()
                && columns.get(end).isJoined()
                && columns.get(end).heading().isEmpty()) {
            end++;
        }
        return end;
    }

    private int headingWidth(final int column, final int[] widths) {
        return Arrays.stream(widths, column, headingEnd(column)).sum() + headingEnd(column) - column - 1;
    }

    private String headingLine(final int[] widths) {
        final StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i = headingEnd(i)) {
            final String heading = columns.get(i).heading();
            append(line, i, heading, Math.max(widths[i], heading.length()));
            line.append(" ".repeat(headingWidth(i, widths) - Math.max(widths[i], heading.length())));
        }
        return line.toString().stripTrailing();
    }

    List<String> toText(final boolean isColoured) {
        final int[] widths = widths();
        final List<String> text = new ArrayList<>();
        text.add(headingLine(widths));
        for (int i = 0; i < rows.size(); i++) {
            final List<String> cells = rows.get(i);
            if (hasLongFirstCell(cells)) {
                text.add(cells.get(0));
            }
            final String line = cells.size() == 1 ? cells.get(0) : align(alignedCells(cells), widths);
            final String lastCell = cells.get(cells.size() - 1);
            text.add(
                    isColoured && line.endsWith(lastCell)
                            ? line.substring(0, line.length() - lastCell.length())
                                    + highlight(i).colour(lastCell)
                            : line);
        }
        return text;
    }

    private String align(final List<String> cells, final int[] widths) {
        final StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            append(line, i, cells.get(i), widths[i]);
        }
        return line.toString().stripTrailing();
    }

    private void append(final StringBuilder line, final int index, final String text, final int width) {
        final GridColumn column = columns.get(index);
        final String padding = " ".repeat(width - text.length());
        if (index > 0) {
            line.append(column.isJoined() ? " " : "  ");
        }
        line.append(column.isLeftAligned() ? text + padding : padding + text);
    }

    /** Renders the grid as a Markdown table. A heading becomes a row with a bold first cell. */
    public List<String> toMarkdown() {
        final List<String> text = new ArrayList<>();
        text.add(markdownRow(
                columns.stream().map(GridColumn::heading).map(Markdown::escape).toList()));
        text.add(markdownRow(
                columns.stream().map(c -> c.isLeftAligned() ? ":--" : "--:").toList()));
        for (final List<String> cells : rows) {
            if (cells.size() > 1) {
                text.add(markdownRow(cells.stream().map(Markdown::escape).toList()));
            } else {
                final String[] heading = new String[columns.size()];
                Arrays.fill(heading, "");
                heading[0] = Markdown.bold(cells.get(0));
                text.add(markdownRow(List.of(heading)));
            }
        }
        return text;
    }

    private static String markdownRow(final List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}
