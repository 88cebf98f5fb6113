package io.fizeau.core.simple;

import org.agrona.DirectBuffer;

/** The receiver of a {@link MessageChannel}'s events. */
interface ChannelSink {
    void onMessage(DirectBuffer message, int offset, int length);

    void onMessage(byte[] message);

    void onFailure(Exception cause);
}
