package io.fizeau.transports.datagram.session;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One side of a datagram connection, without socket, thread or clock. Handles the handshake, keep-alive and close, and
 * delegates messages to its {@link ReliabilityProtocol}.
 *
 * <p>Not thread-safe. All timestamps are nanoseconds of one monotonic clock. Peer input never causes an exception.
 */
public final class DatagramSession implements ProtocolContext {
    private final SessionSettings settings;
    private final InetSocketAddress remoteAddress;
    private final long connectionId;
    private final DatagramOutput output;
    private final SessionHandler handler;
    private final DatagramHeaderCodec headerCodec;
    private final SessionResources resources;
    private final boolean isClient;
    private final DatagramBuffer controlBuffer = DatagramBuffer.onHeap(HandshakeCodec.MAX_LENGTH_BYTES);
    private final byte[] cookie = new byte[HandshakeCodec.COOKIE_BYTES];
    private final int initialSequence;

    private ConnectionState state = ConnectionState.CONNECTING;
    private @Nullable ReliabilityProtocol protocol;
    private long startNs;
    private long openSentNs;
    private long openRetryIntervalNs = SessionSettings.INITIAL_OPEN_RETRY_NS;
    private int openAttempts; // OPENs sent; reset when the first cookie arrives
    private boolean hasCookie;
    private long rttNs = SessionSettings.DEFAULT_RTT_NS;
    private long lastReceivedNs;
    private long nextTimerNs;
    private @Nullable CloseReason pendingCloseReason; // set when the peer is gone but messages are still undelivered
    private boolean wasSendRejected; // a send from the current callback returned CLOSED
    private boolean wasMessageOffered; // in the current deliver call
    private boolean isOutputShutdown;
    private boolean wasDrainedAtClose;

    /** Creates a session in the connecting state. On the server, the peer's address is already validated. */
    DatagramSession(
            final SessionSettings settings,
            final InetSocketAddress remoteAddress,
            final long connectionId,
            final int initialSequence,
            final DatagramOutput output,
            final SessionHandler handler,
            final SessionResources resources,
            final boolean isClient,
            final long nowNs) {
        this.settings = settings;
        this.remoteAddress = remoteAddress;
        this.connectionId = connectionId;
        this.initialSequence = initialSequence;
        this.output = output;
        this.handler = handler;
        this.resources = resources;
        this.headerCodec = resources.headerCodec();
        this.isClient = isClient;
        this.startNs = nowNs;
        this.lastReceivedNs = nowNs;
        this.nextTimerNs = nowNs;
    }

    /**
     * Creates a client session in the connecting state. The first {@link #onTimer} sends the first datagram.
     *
     * @param settings the settings of the node's sessions.
     * @param remoteAddress the server's address.
     * @param randomValues two unpredictable values: the connection ID and the initial sequence number.
     * @param output the output for datagrams.
     * @param handler receives the session's events.
     * @param resources the resources that the sessions share.
     */
    public static DatagramSession connect(
            final SessionSettings settings,
            final InetSocketAddress remoteAddress,
            final long[] randomValues,
            final DatagramOutput output,
            final SessionHandler handler,
            final SessionResources resources,
            final long nowNs) {
        return new DatagramSession(
                settings,
                remoteAddress,
                randomValues[0],
                (int) randomValues[1],
                output,
                handler,
                resources,
                true,
                nowNs);
    }

    /** Completes the handshake on the server side. */
    void accept(final int peerInitialSequence, final long measuredRttNs, final long nowNs) {
        rttNs = measuredRttNs;
        sendAccept();
        open(peerInitialSequence, nowNs);
    }

    void sendAccept() {
        controlBuffer.view().putInt(DatagramHeaderCodec.HEADER_BYTES, initialSequence, ByteOrder.LITTLE_ENDIAN);
        sendControl(DatagramHeaderCodec.ACCEPT, HandshakeCodec.ACCEPT_BYTES);
    }

    private void open(final int peerInitialSequence, final long nowNs) {
        protocol = settings.protocolFactory()
                .create(new ProtocolEnvironment(
                        settings.protocolSettings(
                                SequenceNumbers.initial(initialSequence),
                                SequenceNumbers.initial(peerInitialSequence),
                                rttNs),
                        this,
                        resources.arqCounters()));
        state = ConnectionState.OPEN;
        lastReceivedNs = nowNs;
        nextTimerNs = nowNs + settings.keepAliveNs();
        handler.onOpen();
    }

    /** Sends a message. The buffer may be reused when the call returns. */
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (length > settings.maxMessageBytes()) {
            return SendStatus.TOO_LONG;
        }
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null) {
            return notOpenStatus();
        }
        if (pendingCloseReason != null || isOutputShutdown) {
            wasSendRejected = true;
            return SendStatus.CLOSED;
        }
        return openProtocol.offer(buffer, offset, length, nowNs);
    }

    /** Transmits batched messages. See {@link ReliabilityProtocol#flush}. */
    public SendStatus flush(final long nowNs) {
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null) {
            return notOpenStatus();
        }
        return pendingCloseReason == null ? openProtocol.flush(nowNs) : SendStatus.CLOSED;
    }

    /**
     * Rejects further sends and reports whether earlier messages were delivered.
     *
     * @return {@link SendStatus#ACCEPTED} once the protocol is drained; {@link SendStatus#BACK_PRESSURED} until then;
     *     another status if the session is not open.
     */
    public SendStatus shutdownOutput(final long nowNs) {
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null) {
            return isOutputShutdown && wasDrainedAtClose ? SendStatus.ACCEPTED : notOpenStatus();
        }
        isOutputShutdown = true;
        if (pendingCloseReason == null) {
            openProtocol.flush(nowNs);
        }
        if (openProtocol.isDrained()) {
            return SendStatus.ACCEPTED;
        }
        return pendingCloseReason == null ? SendStatus.BACK_PRESSURED : SendStatus.CLOSED;
    }

    private SendStatus notOpenStatus() {
        return state == ConnectionState.CONNECTING ? SendStatus.NOT_CONNECTED : SendStatus.CLOSED;
    }

    /** Redelivers messages that were not consumed. */
    public void deliver(final long nowNs) {
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol != null) {
            wasMessageOffered = false;
            openProtocol.deliver(nowNs);
            final CloseReason reason = pendingCloseReason;
            // Buffered data that yields no message is invalid peer input and must not block the close.
            if (reason != null && (!wasMessageOffered || !openProtocol.hasUndelivered())) {
                closeAndNotify(reason);
            }
        }
    }

    /** Returns whether messages await delivery. */
    public boolean hasUndelivered() {
        final ReliabilityProtocol openProtocol = protocol;
        return openProtocol != null && openProtocol.hasUndelivered();
    }

    /** Validates and processes a datagram received on a client socket. */
    public void onDatagram(final DatagramBuffer datagramBuffer, final int offset, final int length, final long nowNs) {
        if (resources.validate(
                datagramBuffer, offset, length, settings.protocolFactory().protocolId())) {
            if (DatagramHeaderCodec.connectionId(datagramBuffer.view(), offset) == connectionId) {
                onValidDatagram(datagramBuffer.view(), offset, length, nowNs);
            } else {
                resources.dropCounters().unknown++;
            }
        }
    }

    /** Processes a datagram of this connection that passed the checksum. */
    void onValidDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        final byte type = DatagramHeaderCodec.type(buffer, offset);
        if (state == ConnectionState.CLOSED || pendingCloseReason != null) {
            resources.dropCounters().unknown++;
            return;
        }
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null) {
            onHandshakeDatagram(
                    type,
                    buffer,
                    offset + DatagramHeaderCodec.HEADER_BYTES,
                    length - DatagramHeaderCodec.HEADER_BYTES,
                    nowNs);
            return;
        }
        boolean isWellFormed = true;
        if (type >= DatagramHeaderCodec.MIN_PROTOCOL_TYPE) {
            isWellFormed = openProtocol.onDatagram(buffer, offset, length, nowNs);
        } else {
            switch (type) {
                case DatagramHeaderCodec.CLOSE -> onPeerGone(CloseReason.PEER_CLOSED);
                case DatagramHeaderCodec.RESET -> onPeerGone(CloseReason.PEER_LOST);
                case DatagramHeaderCodec.PING -> sendControl(DatagramHeaderCodec.PONG, 0);
                case DatagramHeaderCodec.PONG, DatagramHeaderCodec.ACCEPT, DatagramHeaderCodec.CHALLENGE -> {
                    // These types only show that the peer is alive.
                }
                default -> isWellFormed = false;
            }
        }
        if (isWellFormed) {
            lastReceivedNs = nowNs;
        } else {
            resources.dropCounters().malformed++;
        }
    }

    private void onHandshakeDatagram(
            final byte type, final DirectBuffer buffer, final int bodyOffset, final int bodyBytes, final long nowNs) {
        if (type == DatagramHeaderCodec.CHALLENGE && bodyBytes == HandshakeCodec.CHALLENGE_BYTES) {
            onChallenge(buffer, bodyOffset, nowNs);
        } else if (type == DatagramHeaderCodec.ACCEPT && bodyBytes == HandshakeCodec.ACCEPT_BYTES) {
            sampleRtt(nowNs);
            open(buffer.getInt(bodyOffset, ByteOrder.LITTLE_ENDIAN), nowNs);
        } else if (type == DatagramHeaderCodec.REFUSE) {
            closeAndNotify(CloseReason.PROTOCOL_ERROR);
        } else if (type == DatagramHeaderCodec.CLOSE || type == DatagramHeaderCodec.RESET) {
            closeAndNotify(CloseReason.UNREACHABLE);
        } else if (type < DatagramHeaderCodec.MIN_PROTOCOL_TYPE) {
            resources.dropCounters().malformed++;
        }
        // Any other datagram is data that arrived before the ACCEPT. A reliable protocol retransmits it.
    }

    private void onChallenge(final DirectBuffer buffer, final int bodyOffset, final long nowNs) {
        buffer.getBytes(bodyOffset, cookie);
        openRetryIntervalNs = SessionSettings.INITIAL_OPEN_RETRY_NS;
        if (hasCookie) {
            // A late or duplicate CHALLENGE, or the cookie has expired. An immediate OPEN would make it ambiguous which
            // OPEN an ACCEPT responds to, and so invalidate the RTT sample.
            nextTimerNs = Math.min(nextTimerNs, nowNs + openRetryIntervalNs);
            return;
        }
        hasCookie = true;
        sampleRtt(nowNs);
        openAttempts = 0;
        sendOpen(nowNs);
    }

    private void sampleRtt(final long nowNs) {
        if (openAttempts == 1) {
            rttNs = Math.min(rttNs, Math.max(1, nowNs - openSentNs));
        }
    }

    private void sendOpen(final long nowNs) {
        HandshakeCodec.putOpen(
                controlBuffer.view(), DatagramHeaderCodec.HEADER_BYTES, settings, initialSequence, cookie);
        sendControl(DatagramHeaderCodec.OPEN, HandshakeCodec.OPEN_BYTES);
        openSentNs = nowNs;
        openAttempts++;
        nextTimerNs = nowNs + openRetryIntervalNs;
    }

    /** Handles expired handshake, keep-alive and protocol timers. */
    public void onTimer(final long nowNs) {
        if (state == ConnectionState.CONNECTING) {
            onHandshakeTimer(nowNs);
            return;
        }
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null || pendingCloseReason != null) {
            return;
        }
        if (nowNs - nextTimerNs >= 0) {
            final long idleNs = nowNs - lastReceivedNs;
            if (idleNs >= settings.idleTimeoutNs()) {
                onPeerGone(CloseReason.PEER_LOST);
                return;
            }
            if (idleNs >= settings.keepAliveNs()) {
                sendControl(DatagramHeaderCodec.PING, 0);
                nextTimerNs = Math.min(nowNs + settings.pingIntervalNs(), lastReceivedNs + settings.idleTimeoutNs());
            } else {
                nextTimerNs = lastReceivedNs + settings.keepAliveNs();
            }
        }
        if (Deadlines.isDue(openProtocol.deadlineNs(), nowNs)) {
            openProtocol.onTimer(nowNs);
        }
    }

    private void onHandshakeTimer(final long nowNs) {
        if (nowNs - startNs >= settings.connectTimeoutNs()) {
            closeAndNotify(CloseReason.UNREACHABLE);
        } else if (isClient && nowNs - nextTimerNs >= 0) {
            if (openAttempts > 0) {
                openRetryIntervalNs = Math.min(2 * openRetryIntervalNs, SessionSettings.MAX_OPEN_RETRY_NS);
            }
            sendOpen(nowNs);
            nextTimerNs = Math.min(nextTimerNs, startNs + settings.connectTimeoutNs());
        }
    }

    /**
     * Returns when {@link #onTimer} is next due, or {@link ReliabilityProtocol#NEVER}. A time in the past means
     * immediately.
     */
    public long deadlineNs() {
        if (state == ConnectionState.CLOSED || pendingCloseReason != null) {
            return ReliabilityProtocol.NEVER;
        }
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null) {
            return nextTimerNs;
        }
        return Deadlines.earlier(nextTimerNs, openProtocol.deadlineNs());
    }

    /** Closes the session locally without notifying the handler. Sends CLOSE twice, because one may be lost. */
    public void close() {
        if (state != ConnectionState.CLOSED) {
            final boolean isKnownToPeer = state == ConnectionState.OPEN || openAttempts > 0;
            markClosed();
            if (isKnownToPeer) {
                sendControl(DatagramHeaderCodec.CLOSE, 0);
                sendControl(DatagramHeaderCodec.CLOSE, 0);
            }
        }
    }

    /** Closes the session because the network reported the peer as unreachable. */
    public void onUnreachable() {
        onPeerGone(state == ConnectionState.CONNECTING ? CloseReason.UNREACHABLE : CloseReason.PEER_LOST);
    }

    /**
     * Closes the session once all received messages are consumed. These messages were acknowledged, so the peer relies
     * on their delivery.
     */
    private void onPeerGone(final CloseReason reason) {
        final ReliabilityProtocol openProtocol = protocol;
        if (openProtocol == null || !openProtocol.hasUndelivered()) {
            closeAndNotify(reason);
        } else if (pendingCloseReason == null) {
            pendingCloseReason = reason;
        }
    }

    private void closeAndNotify(final CloseReason reason) {
        if (state != ConnectionState.CLOSED) {
            markClosed();
            handler.onClosed(reason);
        }
    }

    private void markClosed() {
        state = ConnectionState.CLOSED;
        wasDrainedAtClose = protocol != null && protocol.isDrained();
        protocol = null;
    }

    @Override
    public boolean send(
            final byte type, final int flags, final DatagramBuffer datagramBuffer, final int offset, final int length) {
        if (state == ConnectionState.CLOSED) {
            return false;
        }
        headerCodec.writeHeader(
                datagramBuffer, offset, length, settings.protocolFactory().protocolId(), type, flags, connectionId);
        if (output.send(remoteAddress, datagramBuffer, offset, length)) {
            return true;
        }
        resources.arqCounters().socketBackPressured++;
        return false;
    }

    private void sendControl(final byte type, final int bodyBytes) {
        final int length = DatagramHeaderCodec.HEADER_BYTES + bodyBytes;
        headerCodec.writeHeader(
                controlBuffer, 0, length, settings.protocolFactory().protocolId(), type, 0, connectionId);
        output.send(remoteAddress, controlBuffer, 0, length);
    }

    @Override
    public boolean deliver(final DirectBuffer buffer, final int offset, final int length) {
        if (state != ConnectionState.OPEN) {
            return false;
        }
        wasMessageOffered = true;
        wasSendRejected = false;
        final boolean isConsumed = handler.onMessage(buffer, offset, length);
        final CloseReason reason = pendingCloseReason;
        if (!isConsumed && wasSendRejected && reason != null) {
            closeAndNotify(reason); // the handler is retrying a response that can never be sent
        }
        return isConsumed;
    }

    @Override
    public void fail(final CloseReason reason, final long nowNs) {
        if (state != ConnectionState.CLOSED) {
            if (reason == CloseReason.PROTOCOL_ERROR) {
                resources.dropCounters().rejected++; // count before the peer can observe the close
            }
            sendControl(DatagramHeaderCodec.CLOSE, 0);
            closeAndNotify(reason);
        }
    }

    /** Returns the connection state. */
    public ConnectionState state() {
        return state;
    }

    /** Returns the connection ID. */
    public long connectionId() {
        return connectionId;
    }

    /** Returns the peer's address. */
    public InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    /** Returns the handler of this session's events. */
    public SessionHandler handler() {
        return handler;
    }

    /** Returns the reliability protocol, or null unless the session is open. For tests and counters. */
    public @Nullable ReliabilityProtocol protocol() {
        return protocol;
    }
}
