/**
 * The transport service provider interface (SPI).
 *
 * <p>A {@link io.fizeau.core.transport.Transport} declares its {@link io.fizeau.core.transport.Guarantees} and opens a
 * {@link io.fizeau.core.transport.Node}. A node listens and connects. Each {@link io.fizeau.core.transport.Connection}
 * sends messages, and delivers received messages to a {@link io.fizeau.core.transport.ConnectionHandler}. A
 * {@link io.fizeau.core.transport.Layer} decorates any transport.
 *
 * <p><a href="doc-files/advanced-spi.html">The advanced SPI</a> explains how to implement these interfaces.
 */
@NullMarked
package io.fizeau.core.transport;

import org.jspecify.annotations.NullMarked;
