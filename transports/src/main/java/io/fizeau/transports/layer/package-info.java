/** Layers for checksums, compression and batching. */
@NullMarked
package io.fizeau.transports.layer;

import org.jspecify.annotations.NullMarked;
