package io.fizeau.results.store;

import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Writes the result of a query for the Python package, with one JSON array per line: the names of the columns, their SQL types,
 * and then each row. Unlike CSV, it tells text from a number and from NULL.
 */
public record TypedResultWriter(PrintWriter out) implements QueryResultHandler {
    @Override
    public void onColumns(final List<String> names) {
        print(names);
    }

    @Override
    public void onTypes(final List<String> types) {
        print(types);
    }

    @Override
    public void onRow(final List<@Nullable Object> values) {
        print(values);
    }

    private void print(final List<? extends @Nullable Object> values) {
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        for (final Object value : values) {
            array.add(QueryValues.json(value));
        }
        out.print(array + "\n");
    }
}
