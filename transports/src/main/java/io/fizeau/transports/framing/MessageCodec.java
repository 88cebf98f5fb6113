package io.fizeau.transports.framing;

/**
 * The decoder and encoder of one connection.
 *
 * @param reader decodes received messages; confined to the delivering thread.
 * @param writer encodes outgoing messages; confined to the sending thread or the holder of the connection's lock.
 */
public record MessageCodec(MessageReader reader, FrameWriter writer) {}
