package io.fizeau.results.migration;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The tables of a store as SQL relations, which the steps of a migration redefine. Not thread-safe. */
final class StoreTables {
    private final Map<String, String> relations = new HashMap<>();

    /** Returns a relation for a FROM clause. */
    String get(final String table) {
        return Objects.requireNonNull(relations.get(table), table);
    }

    void define(final String table, final String query) {
        relations.put(table, '(' + query + ')');
    }

    /** Redefines those of the tables that exist by a select list over their columns. */
    void select(final String selectList, final String... tables) {
        for (final String table : tables) {
            if (relations.containsKey(table)) {
                define(table, "SELECT " + selectList + " FROM " + get(table));
            }
        }
    }

    /** Renames the values of a column in those of the tables that exist. */
    void rename(final String column, final Renames renames, final String... tables) {
        select("* REPLACE (" + renames.sql(column) + " AS " + column + ')', tables);
    }

    Map<String, String> relations() {
        return Map.copyOf(relations);
    }
}
