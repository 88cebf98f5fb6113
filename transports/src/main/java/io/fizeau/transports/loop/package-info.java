/** Base classes, connection lifecycle and event loop shared by all transports. */
@NullMarked
package io.fizeau.transports.loop;

import org.jspecify.annotations.NullMarked;
