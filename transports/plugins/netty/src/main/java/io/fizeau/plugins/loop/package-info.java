/** A Netty event loop that the caller or one internal thread runs, and the base classes of the transports on it. */
@NullMarked
package io.fizeau.plugins.loop;

import org.jspecify.annotations.NullMarked;
