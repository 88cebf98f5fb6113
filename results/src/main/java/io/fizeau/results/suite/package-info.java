/** Suite descriptors: how each benchmark is planned, and its metrics and table columns. */
@NullMarked
package io.fizeau.results.suite;

import org.jspecify.annotations.NullMarked;
