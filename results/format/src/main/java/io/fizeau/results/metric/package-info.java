/** The labels of a fork's secondary results about its link, stalls and warm-up. */
@NullMarked
package io.fizeau.results.metric;

import org.jspecify.annotations.NullMarked;
