/** Message framing over byte streams, and buffers that share a memory budget. */
@NullMarked
package io.fizeau.transports.framing;

import org.jspecify.annotations.NullMarked;
