/**
 * Converts what earlier releases stored to today's formats while it is read, with one step per version. No other package knows an
 * earlier format. A step must not change once it is released, so it spells out the names that it writes.
 */
@NullMarked
package io.fizeau.results.migration;

import org.jspecify.annotations.NullMarked;
