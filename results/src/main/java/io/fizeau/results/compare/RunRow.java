package io.fizeau.results.compare;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.Validity;

/**
 * A row as one run measured it.
 *
 * @param key the row's key, with the JMH conditions that distinguish it in any run.
 */
record RunRow(RowKey key, Run run, Row row, Validity validity) {
    /** Returns the spec of the row's transport without its server options. */
    String client() {
        return run.manifest().serverOptions().client(key.transport());
    }
}
