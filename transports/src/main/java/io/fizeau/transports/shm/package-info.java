/** The shared memory transport: two ring buffers per connection, between processes of one user on one host. */
@NullMarked
package io.fizeau.transports.shm;

import org.jspecify.annotations.NullMarked;
