/** The connection lifecycle that the built-in transports and plug-ins share. */
@NullMarked
package io.fizeau.core.connection;

import org.jspecify.annotations.NullMarked;
