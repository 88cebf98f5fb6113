/** The types that describe a suite to a reader of results: its metrics and table columns. */
@NullMarked
package io.fizeau.results.suite;

import org.jspecify.annotations.NullMarked;
