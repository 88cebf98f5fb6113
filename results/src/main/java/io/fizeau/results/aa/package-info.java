/** A/A analysis: a host's false-positive rate and minimum detectable difference. */
@NullMarked
package io.fizeau.results.aa;

import org.jspecify.annotations.NullMarked;
