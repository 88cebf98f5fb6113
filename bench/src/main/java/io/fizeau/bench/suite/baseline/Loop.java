package io.fizeau.bench.suite.baseline;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.Sends;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Over what a hand-written loop runs: each is named after the transport that it is the baseline of. */
public enum Loop {
    /** {@code java.net.Socket} streams, blocking at both ends. Round trips only. */
    TCP_BLOCKING,
    /** {@code SocketChannel}, both ends spinning on a read that does not block. */
    TCP_NIO,
    /** Aeron over UDP, an INVOKER driver in each process: one thread sends, polls and invokes. */
    AERON_UDP,
    /** Aeron in shared memory, a SHARED driver in the server's process; both ends spin. */
    AERON_IPC,
    /** Two rings in this JVM, with the server on a thread of it: the floor under all others. Round trips only. */
    INPROC;

    /**
     * As the user writes it.
     *
     * @return the name of the transport.
     */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Reads what the user wrote.
     *
     * @param text a label.
     * @throws TransportException if there is none of that name; the message lists them.
     */
    public static Loop parse(final String text) {
        return Arrays.stream(values())
                .filter(loop -> loop.label().equals(text))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("loop=" + text + " is not known: the known ones are "
                        + Arrays.stream(values()).map(Loop::label).collect(Collectors.joining(", "))));
    }

    boolean isAeron() {
        return this == AERON_UDP || this == AERON_IPC;
    }

    /**
     * What both ends of a hand-written loop agree on.
     *
     * @param loop over what it runs.
     * @param isOneWay whether the server counts and acknowledges, and does not send back.
     * @param sends one way: whether messages travel together.
     * @param messageBytes the length of each message, header included.
     */
    record LoopSettings(Loop loop, boolean isOneWay, Sends sends, int messageBytes) {
        /** Room for this many bytes of messages, as in the suites: the receiver is busy while a credit is under way. */
        private static final int MAX_WINDOW_BYTES = 4 << 20;

        private static final int MIN_WINDOW = 64;
        private static final int MAX_WINDOW = 64 << 10;
        private static final int LONGEST_BYTES = 64 << 10;

        /** At some hundred thousand messages a second a credit is due more often than a quarter of the window. */
        private static final int CREDITS_PER_WINDOW_OF_SINGLE_SENDS = 256;

        private static final int CREDITS_PER_WINDOW = 4;

        LoopSettings {
            final int longest =
                    loop.isAeron() ? Math.min(LONGEST_BYTES, AeronEnd.maxPayloadBytes(loop, isOneWay)) : LONGEST_BYTES;
            if (messageBytes < BenchmarkFrame.HEADER_BYTES || messageBytes > longest) {
                throw TransportException.badRequest("messageBytes=" + messageBytes + " must be from "
                        + BenchmarkFrame.HEADER_BYTES + " (the header) to " + longest + " for the hand-written loop "
                        + loop.label());
            }
            if (isOneWay && (loop == Loop.TCP_BLOCKING || loop == Loop.INPROC)) {
                throw TransportException.badRequest(
                        "loop=" + loop.label() + " has no one-way loop: use tcp-nio, aeron-udp or aeron-ipc");
            }
        }

        /** The most messages that are sent and not acknowledged. */
        int window() {
            return Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, MAX_WINDOW_BYTES / messageBytes));
        }

        /** After how many messages the server acknowledges all that came so far. */
        int creditEvery() {
            // In shared memory each message leaves at once and at no cost, so that there is nothing to gather.
            final boolean isSlow = sends == Sends.EACH && loop != Loop.AERON_IPC;
            return Math.max(1, window() / (isSlow ? CREDITS_PER_WINDOW_OF_SINGLE_SENDS : CREDITS_PER_WINDOW));
        }

        /** After how many messages a sender pushes them on, where that is up to it. */
        int burst(final int gathered) {
            return sends == Sends.EACH ? 1 : Math.min(gathered, window());
        }
    }
}
