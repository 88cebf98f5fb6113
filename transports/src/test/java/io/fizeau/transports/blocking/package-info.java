/** Tests of the threading of blocking-socket nodes. */
@NullMarked
package io.fizeau.transports.blocking;

import org.jspecify.annotations.NullMarked;
