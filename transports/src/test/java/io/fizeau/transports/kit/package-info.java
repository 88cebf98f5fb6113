/** Tests of the TCK that need a cross-process transport. */
@NullMarked
package io.fizeau.transports.kit;

import org.jspecify.annotations.NullMarked;
