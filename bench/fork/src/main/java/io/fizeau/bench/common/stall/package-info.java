/**
 * Detection of host stalls.
 *
 * <p><a href="doc-files/detection.html">Detection</a> lists which gaps count as stalls.
 */
@NullMarked
package io.fizeau.bench.common.stall;

import org.jspecify.annotations.NullMarked;
