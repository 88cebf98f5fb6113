/** An in-process transport with injectable faults, which verifies that the TCK detects each violation. */
@NullMarked
package io.fizeau.core.tck.faulty;

import org.jspecify.annotations.NullMarked;
