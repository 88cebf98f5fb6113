/** Exports runs as CSV or Parquet tables, and queries them with SQL. */
@NullMarked
package io.fizeau.results.store;

import org.jspecify.annotations.NullMarked;
