/** Addresses of listeners and peers, as immutable values with a text form. */
@NullMarked
package io.fizeau.core.address;

import org.jspecify.annotations.NullMarked;
