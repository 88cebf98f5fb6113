package io.fizeau.results.store;

import org.jspecify.annotations.Nullable;

/** The destination of the records of each {@link StoreTable}. */
@FunctionalInterface
interface RecordSink {
    /**
     * Adds a record.
     *
     * @param values one per column, of the type given by {@link StoreTable#definition}; null if absent.
     */
    void add(StoreTable table, @Nullable Object... values);
}
