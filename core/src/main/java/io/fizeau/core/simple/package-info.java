/**
 * The small SPI for plug-in transports, and the adapter that completes it. Start with {@link
 * io.fizeau.core.simple.SimpleTransport}.
 */
@NullMarked
package io.fizeau.core.simple;

import org.jspecify.annotations.NullMarked;
