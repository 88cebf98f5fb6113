package io.fizeau.transports.framing;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;

/**
 * Length-prefixed framing with a client connection preface; see {@link Framing}.
 *
 * @param maxMessageBytes the maximum message length; must match the peer.
 * @param batchBytes the batch size, or 0 for no batching.
 */
public record LengthPrefixFraming(int maxMessageBytes, int batchBytes) implements StreamFraming {
    private static final byte[] NO_PREFACE = {};

    @Override
    public MessageCodec newCodec(
            final Connection connection,
            final ConnectionHandler handler,
            final ConnectionLifecycle lifecycle,
            final boolean isAccepted) {
        final byte[] preface = Framing.preface(maxMessageBytes);
        final FrameWriter writer = FrameWriter.direct(batchBytes).budgeted();
        if (!isAccepted) {
            writer.appendRaw(preface);
        }
        return new MessageCodec(
                new FrameReader(connection, handler, lifecycle, maxMessageBytes, isAccepted ? preface : NO_PREFACE),
                writer);
    }
}
