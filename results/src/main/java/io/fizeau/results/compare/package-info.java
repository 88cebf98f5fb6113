/** Statistical comparison of rows: within one run, and between separate runs. */
@NullMarked
package io.fizeau.results.compare;

import org.jspecify.annotations.NullMarked;
