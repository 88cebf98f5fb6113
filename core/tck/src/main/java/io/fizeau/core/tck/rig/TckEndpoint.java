package io.fizeau.core.tck.rig;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One side of a connection under test. It verifies every callback and sends numbered messages. A server endpoint
 * executes the command in each message; a client endpoint executes a preconfigured command.
 *
 * <p>Callbacks run on the delivering thread, and the sending thread calls {@link #offer}. Any thread may read the
 * counters.
 */
public final class TckEndpoint implements ConnectionHandler {
    /** The number of times that {@link TckCommand#RETRY_THEN_ECHO} returns RETRY. */
    public static final int RETRIES = 3;

    /** The length of the greeting, which is too short to carry a sequence number. */
    public static final int GREETING_BYTES = 8;

    private final String name;
    private final boolean isServer;
    private final ContractViolations violations;
    private final BooleanSupplier isPaused;
    private final MessageVerifier verifier;
    private final TckMessages messages = new TckMessages();
    private final AtomicReference<@Nullable Thread> callbackThread = new AtomicReference<>();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong deliveredBytes = new AtomicLong();
    private final AtomicLong retries = new AtomicLong();
    private volatile @Nullable Connection
            connection; // the first callback and the connecting thread write the same value
    private volatile boolean isOpened; // written by the delivering thread
    private volatile @Nullable CloseReason reason; // written by onClosed
    private volatile TckCommand receiveCommand = TckCommand.SINK; // written by the test; client only
    private volatile boolean sendsGreeting; // written by the test
    private UnsafeBuffer sendBuffer =
            new UnsafeBuffer(new byte[1024]); // sending thread only, as are the next four fields
    private int runId;
    private long sequence;
    private int preparedBytes = -1;
    private TckCommand preparedCommand = TckCommand.ECHO;
    private int retriesLeft; // delivering thread only
    private final EventTrace trace = new EventTrace();

    TckEndpoint(
            final String name,
            final boolean isServer,
            final Guarantees guarantees,
            final ContractViolations violations,
            final BooleanSupplier isPaused) {
        this.name = name;
        this.isServer = isServer;
        this.violations = violations;
        this.isPaused = isPaused;
        this.verifier = new MessageVerifier(name, guarantees, violations);
    }

    /** Sets the non-negative run ID that this endpoint sends and expects, and returns this endpoint. */
    public TckEndpoint withRunId(final int number) {
        runId = number;
        verifier.expectRun(number);
        return this;
    }

    /**
     * Sets the command that a client executes on each message, and returns this endpoint. The default is
     * {@link TckCommand#SINK}. RETRY_THEN_ECHO consumes the message after the retries, without an echo.
     */
    public TckEndpoint onReceive(final TckCommand command) {
        receiveCommand = command;
        return this;
    }

    /** Sets whether {@code onOpen} sends a short message, and returns this endpoint. */
    public TckEndpoint withGreeting(final boolean isGreeting) {
        sendsGreeting = isGreeting;
        return this;
    }

    @Override
    public void onOpen(final Connection opened) {
        final boolean isOutermost = enter("onOpen");
        try {
            connection = opened;
            if (isOpened) {
                violations.report(name + ": onOpen was called twice");
            }
            if (opened.state() == ConnectionState.CONNECTING) {
                violations.report(name + ": state() is still CONNECTING in onOpen");
            }
            if (sendsGreeting) {
                final UnsafeBuffer greeting = new UnsafeBuffer(new byte[GREETING_BYTES]);
                messages.write(greeting, GREETING_BYTES, runId, TckCommand.SINK, 0);
                final SendStatus status = opened.send(greeting, 0, GREETING_BYTES);
                if (status != SendStatus.ACCEPTED) {
                    violations.report(name + ": send from inside onOpen returned " + status);
                }
            }
            // Set this last: another thread may flush once it sees the flag, and only one thread may send at a time.
            isOpened = true;
            trace.add("opened", 0);
        } finally {
            leave(isOutermost);
        }
    }

    @Override
    public Delivery onMessage(final Connection from, final DirectBuffer buffer, final int offset, final int length) {
        final boolean isOutermost = enter("onMessage");
        try {
            if (!isOpened) {
                violations.report(name + ": onMessage was called before onOpen");
            }
            final TckCommand command = commandOf(buffer, offset, length);
            if (verifier.check(buffer, offset, length)) {
                retriesLeft = command == TckCommand.RETRY_THEN_ECHO ? RETRIES : 0;
            }
            if (isPaused.getAsBoolean() || retriesLeft-- > 0) {
                return retry(buffer, offset, length);
            }
            if (execute(command, from, buffer, offset, length) == Delivery.RETRY) {
                return retry(buffer, offset, length);
            }
            trace.add("consumed", length);
            deliveredBytes.lazySet(deliveredBytes.get() + length);
            delivered.lazySet(delivered.get() + 1);
            return Delivery.CONSUMED;
        } finally {
            leave(isOutermost);
        }
    }

    @Override
    public void onClosed(final Connection closed, final CloseReason closeReason) {
        final boolean isOutermost = enter("onClosed");
        try {
            connection = closed;
            if (closed.state() != ConnectionState.CLOSED) {
                violations.report(name + ": state() is " + closed.state() + " in onClosed");
            }
            if (closed.closeReason() != closeReason) {
                violations.report(
                        name + ": closeReason() is " + closed.closeReason() + " in onClosed(" + closeReason + ")");
            }
            trace.add("closed", 0);
            reason = closeReason;
        } finally {
            leave(isOutermost);
        }
    }

    /** Offers the next message, or the previous one if it was not accepted, and returns the send status. */
    public SendStatus offer(final int length, final TckCommand command) {
        if (preparedBytes != length || preparedCommand != command) {
            if (sendBuffer.capacity() < length) {
                sendBuffer = new UnsafeBuffer(new byte[Math.max(length, 2 * sendBuffer.capacity())]);
            }
            messages.write(sendBuffer, length, runId, command, sequence);
            preparedBytes = length;
            preparedCommand = command;
        }
        final SendStatus status = connection().send(sendBuffer, 0, length);
        trace.add(status == SendStatus.ACCEPTED ? "sent" : "could not send", length);
        if (status == SendStatus.ACCEPTED) {
            preparedBytes = -1;
            sequence += TckMessages.isFramed(length) ? 1 : 0;
        }
        return status;
    }

    /** Passes the next messages, which need no response, to {@link Connection#fillBatch}, and returns how many it accepted. */
    public int fillBatch(final int length, final int count) {
        final UnsafeBuffer block = new UnsafeBuffer(new byte[(1 + count) * length]);
        for (int i = 0; i < count; i++) {
            messages.write(
                    new UnsafeBuffer(block, (1 + i) * length, length), length, runId, TckCommand.SINK, sequence + i);
        }
        final int acceptedCount = connection().fillBatch(block, length, length, count);
        block.setMemory(0, block.capacity(), (byte) 0); // the connection must have copied them
        preparedBytes = -1;
        sequence += acceptedCount;
        return acceptedCount;
    }

    /** Returns the connection, once it has been initiated or accepted. */
    public Connection connection() {
        return Objects.requireNonNull(connection, "not connected yet");
    }

    /** Returns whether {@code onOpen} has been called. */
    public boolean isOpened() {
        return isOpened;
    }

    /** Returns the reason passed to {@code onClosed}, or null if it has not been called. */
    public @Nullable CloseReason reason() {
        return reason;
    }

    /** Returns the number of consumed messages. */
    public long delivered() {
        return delivered.get();
    }

    /** Returns the number of accepted messages that were long enough for a sequence number. For the sending thread. */
    public long sentCount() {
        return sequence;
    }

    /** Returns the total length of the consumed messages. */
    public long deliveredBytes() {
        return deliveredBytes.get();
    }

    /** Returns the number of times that this endpoint returned RETRY. */
    public long retries() {
        return retries.get();
    }

    @Override
    public String toString() {
        return name + ": opened=" + isOpened + " closed=" + reason + " delivered=" + delivered + " retries=" + retries;
    }

    /** Returns the counters and recent events, for failure messages. */
    String trace() {
        return this + "\n  " + trace;
    }

    void bind(final Connection newConnection) {
        connection = newConnection;
    }

    private TckCommand commandOf(final DirectBuffer buffer, final int offset, final int length) {
        if (!isServer) {
            return receiveCommand;
        }
        return TckMessages.isFramed(length) ? TckCommand.of(BenchmarkFrame.phaseId(buffer, offset)) : TckCommand.ECHO;
    }

    private Delivery execute(
            final TckCommand command,
            final Connection from,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        switch (command) {
            case THROW -> throw new InjectedHandlerException();
            case CLOSE -> from.close();
            case ECHO, RETRY_THEN_ECHO -> {
                return isServer ? echo(from, buffer, offset, length) : Delivery.CONSUMED;
            }
            case SINK -> {}
        }
        return Delivery.CONSUMED;
    }

    private Delivery echo(final Connection to, final DirectBuffer buffer, final int offset, final int length) {
        final SendStatus status = to.send(buffer, offset, length);
        trace.add(status == SendStatus.ACCEPTED ? "echoed" : "could not echo", length);
        if (status == SendStatus.TOO_LONG || status == SendStatus.NOT_CONNECTED) {
            violations.report(name + ": send of an echo of " + length + " bytes returned " + status);
        }
        return status == SendStatus.BACK_PRESSURED ? Delivery.RETRY : Delivery.CONSUMED;
    }

    private Delivery retry(final DirectBuffer buffer, final int offset, final int length) {
        verifier.recordRetry(buffer, offset, length);
        retries.lazySet(retries.get() + 1);
        trace.add("retried", length);
        return Delivery.RETRY;
    }

    private boolean enter(final String callback) {
        final Thread current = Thread.currentThread();
        if (reason != null) {
            violations.report(name + ": " + callback + " was called after onClosed(" + reason + ")");
        }
        if (callbackThread.compareAndSet(null, current)) {
            return true;
        }
        if (callbackThread.get() != current) {
            violations.report(
                    name + ": " + callback + " was called while another thread was in a callback of this connection");
        }
        return false;
    }

    private void leave(final boolean isOutermost) {
        if (isOutermost) {
            callbackThread.set(null);
        }
    }

    /** An allocation-free ring of an endpoint's recent events. Concurrent writers may lose an event. */
    private static final class EventTrace {
        private static final int CAPACITY = 8;

        private final String[] events = new String[CAPACITY];
        private final int[] bytes = new int[CAPACITY];
        private final long[] timesNs = new long[CAPACITY];
        private final int[] repeatCounts = new int[CAPACITY];
        private volatile int count;

        @SuppressWarnings({"NonAtomicVolatileUpdate", "ReferenceEquality"
        }) // lost updates are acceptable, and events are constants
        void add(final String event, final int length) {
            final int last = Math.floorMod(count - 1, CAPACITY);
            if (events[last] == event && bytes[last] == length) {
                repeatCounts[last]++;
                return;
            }
            final int next = count % CAPACITY;
            events[next] = event;
            bytes[next] = length;
            repeatCounts[next] = 1;
            timesNs[next] = System.nanoTime();
            count++;
        }

        @Override
        public String toString() {
            final StringBuilder text = new StringBuilder();
            final long nowNs = System.nanoTime();
            for (int i = Math.max(0, count - CAPACITY); i < count; i++) {
                final int slot = i % CAPACITY;
                text.append(text.length() == 0 ? "" : ", ").append(events[slot]);
                if (bytes[slot] > 0) {
                    text.append(' ').append(bytes[slot]).append(" B");
                }
                if (repeatCounts[slot] > 1) {
                    text.append(" x").append(repeatCounts[slot]);
                }
                text.append(" (-").append((nowNs - timesNs[slot]) / 1_000_000).append(" ms)");
            }
            return text.toString();
        }
    }
}
