/** Tests of the key directory. */
@NullMarked
package io.fizeau.transports.keys;

import org.jspecify.annotations.NullMarked;
