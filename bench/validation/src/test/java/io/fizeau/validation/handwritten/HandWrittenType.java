package io.fizeau.validation.handwritten;

import io.aeron.protocol.DataHeaderFlyweight;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.core.error.TransportException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The hand-written loops, each named after the transport that it is compared with. */
public enum HandWrittenType {
    /** Blocking {@code java.net.Socket} streams on both sides. Round trips only. */
    TCP_BLOCKING,
    /** Non-blocking {@code SocketChannel}s. Both sides busy-poll. */
    TCP_NIO,
    /** Aeron over UDP with an INVOKER driver in each process: one thread sends, polls and invokes the driver. */
    AERON_UDP,
    /** Aeron IPC with a SHARED driver in the server process. Both sides busy-poll. */
    AERON_IPC;

    private static final int MTU_BYTES = 1408;
    private static final int IPC_MTU_BYTES = 65_504;

    /** Returns the parameter value, which is the transport's name. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Parses a label.
     *
     * @throws TransportException if it is unknown; the message lists the valid labels.
     */
    public static HandWrittenType parse(final String text) {
        return Arrays.stream(values())
                .filter(type -> type.label().equals(text))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("loop=" + text + " must be one of "
                        + Arrays.stream(values()).map(HandWrittenType::label).collect(Collectors.joining(", "))));
    }

    boolean isAeron() {
        return this == AERON_UDP || this == AERON_IPC;
    }

    /** Returns the MTU of an Aeron loop. */
    int mtuBytes(final boolean isOneWay) {
        if (this == AERON_IPC) {
            return IPC_MTU_BYTES;
        }
        return isOneWay ? TrialTransport.LOOPBACK_BATCH_BYTES : MTU_BYTES;
    }

    /** Returns the maximum length of an unfragmented Aeron message. The hand-written loops do not reassemble fragments. */
    int maxPayloadBytes(final boolean isOneWay) {
        return mtuBytes(isOneWay) - DataHeaderFlyweight.HEADER_LENGTH;
    }

    /** Returns the spec string of the transport with the settings of this loop. */
    public String spec() {
        // A fork of a jar comparison gets no keep-alive turns while the other one warms up.
        return label() + (isAeron() ? "?liveness=60s" : "");
    }
}
