/** The memory budget that all connections of a process draw from. */
@NullMarked
package io.fizeau.core.memory;

import org.jspecify.annotations.NullMarked;
