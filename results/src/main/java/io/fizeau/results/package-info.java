/** The Java API for reading the results of a run. */
@NullMarked
package io.fizeau.results;

import org.jspecify.annotations.NullMarked;
