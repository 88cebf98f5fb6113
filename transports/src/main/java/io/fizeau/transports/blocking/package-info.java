/** Transports over blocking stream sockets, with one thread per connection. */
@NullMarked
package io.fizeau.transports.blocking;

import org.jspecify.annotations.NullMarked;
