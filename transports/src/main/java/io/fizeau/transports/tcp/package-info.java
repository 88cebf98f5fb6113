/** The {@code tcp-nio} (event loop) and {@code tcp-blocking} (thread per connection) transports. */
@NullMarked
package io.fizeau.transports.tcp;

import org.jspecify.annotations.NullMarked;
