/** Tells a CPU profile when a thread was polling without finding work. */
@NullMarked
package io.fizeau.core.poll;

import org.jspecify.annotations.NullMarked;
