/**
 * Stream transports over {@code SocketChannel} and {@code Selector}. The extension points are the socket family
 * ({@link io.fizeau.transports.nio.SocketFamily}), the plain or TLS channel ({@link
 * io.fizeau.transports.nio.ChannelFactory}) and the message framing
 * ({@link io.fizeau.transports.framing.StreamFraming}).
 */
@NullMarked
package io.fizeau.transports.nio;

import org.jspecify.annotations.NullMarked;
