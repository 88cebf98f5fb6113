package io.fizeau.transports.aeron;

import io.aeron.CommonContext;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.IdleMode;
import org.agrona.BitUtil;

/**
 * The configuration of an embedded media driver and of a node's channels.
 *
 * @param threadingMode the driver's threading mode.
 * @param idleMode the idle strategy of the driver's threads.
 * @param mtuBytes the maximum length of a datagram or fragment, including headers; a multiple of 32.
 * @param termBytes the length of each of a log's three terms; a power of two.
 * @param windowBytes the receiver window.
 * @param statusBytes the consumed bytes after which a receiver sends a status message; 0 for Aeron's own rule.
 * @param receiveBufferBytes the granted SO_RCVBUF.
 * @param sendBufferBytes the granted SO_SNDBUF.
 * @param livenessTimeoutNs the maximum time to detect a dead peer.
 * @param congestionControl the value of {@code cc} for UDP subscriptions.
 * @param channelParameters further URI parameters of every channel, joined by {@code |}; may be empty.
 */
record DriverConfig(
        ThreadingMode threadingMode,
        IdleMode idleMode,
        int mtuBytes,
        int termBytes,
        int windowBytes,
        int statusBytes,
        int receiveBufferBytes,
        int sendBufferBytes,
        long livenessTimeoutNs,
        String congestionControl,
        String channelParameters) {
    /** The length of Aeron's data frame header. */
    static final int FRAME_HEADER_BYTES = 32;

    private static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;
    static final int TERM_TO_MESSAGE_RATIO = 8;

    /** Validates the constraints that a single option's range cannot express. */
    DriverConfig {
        require(mtuBytes % FRAME_HEADER_BYTES == 0, "mtu=" + mtuBytes, "a multiple of " + FRAME_HEADER_BYTES);
        require(BitUtil.isPowerOfTwo(termBytes), "termLength=" + termBytes, "a power of two");
        require(
                mtuBytes <= termBytes / TERM_TO_MESSAGE_RATIO,
                "mtu=" + mtuBytes,
                "at most an eighth of termLength=" + termBytes);
        final String windowSetting = "windowBytes=" + windowBytes;
        require(windowBytes >= mtuBytes, windowSetting, "at least mtu=" + mtuBytes);
        require(
                windowBytes <= receiveBufferBytes,
                windowSetting,
                "at most receiveBuffer=" + receiveBufferBytes + ", so that the data in flight fits the receive buffer");
    }

    private static void require(final boolean isAllowed, final String option, final String constraint) {
        if (!isAllowed) {
            throw TransportException.badRequest("option " + option + " is not allowed: it must be " + constraint);
        }
    }

    /** Returns whether the driver has no threads and must be invoked ({@link ThreadingMode#INVOKER}). */
    boolean isInvokerMode() {
        return threadingMode == ThreadingMode.INVOKER;
    }

    /** Returns whether the pages of a log buffer are allocated only when a message touches them. */
    boolean isSparse() {
        return ChannelParameters.value(channelParameters, CommonContext.SPARSE_PARAM_NAME)
                .map("true"::equals)
                .orElse(false);
    }

    /** Returns Aeron's max message length: one eighth of a term, up to 16 MiB. */
    int maxMessageBytes() {
        return Math.min(termBytes / TERM_TO_MESSAGE_RATIO, MAX_MESSAGE_BYTES);
    }

    /**
     * Returns how long a peer may be silent before it is considered dead. This is less than {@link #livenessTimeoutNs}, to
     * allow for timer delays.
     */
    long inactivityTimeoutNs() {
        return inactivityTimeoutNs(livenessTimeoutNs);
    }

    static long inactivityTimeoutNs(final long livenessNs) {
        return livenessNs * 7 / 10;
    }

    /** Returns the interval of the driver's timer checks. */
    long timerIntervalNs() {
        return livenessTimeoutNs / 50;
    }
}
