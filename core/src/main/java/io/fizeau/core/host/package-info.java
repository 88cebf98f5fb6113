/** Reads {@code /proc} and {@code /sys} for transports and the harness. */
@NullMarked
package io.fizeau.core.host;

import org.jspecify.annotations.NullMarked;
