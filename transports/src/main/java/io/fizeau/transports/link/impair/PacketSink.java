package io.fizeau.transports.link.impair;

import org.agrona.DirectBuffer;

/** The receiver of the packets that leave an {@link ImpairedPath}. */
@FunctionalInterface
public interface PacketSink {
    /**
     * Receives a packet. The buffer is off-heap and valid only during the call.
     *
     * @return false to keep the packet at the head of the queue until the next poll.
     */
    boolean onPacket(DirectBuffer buffer, int offset, int length);
}
