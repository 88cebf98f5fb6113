/** The result tables of a run or sweep, as text, CSV, JSON and Markdown. */
@NullMarked
package io.fizeau.results.table;

import org.jspecify.annotations.NullMarked;
