package io.fizeau.results.compare;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.Validity;
import java.util.function.UnaryOperator;

/**
 * A row as one run measured it.
 *
 * @param key the row's key, with the JMH conditions that distinguish it in any run.
 */
record RunRow(RowKey key, Run run, Row row, Validity validity) {
    /** Returns a copy with another view of the same forks. */
    RunRow with(final UnaryOperator<Row> view) {
        return new RunRow(key, run, view.apply(row), validity);
    }

    /** Returns the spec of the row's transport without its server options. */
    String client() {
        return run.manifest().serverOptions().client(key.transport());
    }
}
