package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.SendStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/** The client side of a TCK test. One thread sends and, in caller-driven mode, polls, as an application would. */
public final class TckClient implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final long RETRANSMIT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Node node;
    private final ThreadingMode threadingMode;
    private final Guarantees guarantees;
    private final ContractViolations violations;
    private final long timeoutNs;
    private final List<TckEndpoint> endpoints = new CopyOnWriteArrayList<>();
    private boolean isPendingFlush;

    TckClient(
            final Node node,
            final ThreadingMode threadingMode,
            final Guarantees guarantees,
            final ContractViolations violations,
            final long timeoutNs) {
        this.timeoutNs = timeoutNs;
        this.node = node;
        this.threadingMode = threadingMode;
        this.guarantees = guarantees;
        this.violations = violations;
    }

    /** Returns the node under test. */
    public Node node() {
        return node;
    }

    /** Creates an endpoint for {@link #startConnect(Address, TckEndpoint)}. Its index in this client is the run ID of its messages. */
    public TckEndpoint newEndpoint() {
        return newEndpoint(() -> false);
    }

    /**
     * Creates an endpoint that can pause reading.
     *
     * @param isPaused while true, the endpoint returns RETRY for every message.
     */
    public TckEndpoint newEndpoint(final BooleanSupplier isPaused) {
        final int number = endpoints.size();
        final TckEndpoint endpoint =
                new TckEndpoint("client connection " + number, false, guarantees, violations, isPaused);
        endpoints.add(endpoint);
        return endpoint.withRunId(number);
    }

    /** Initiates a connection with the endpoint as its handler. */
    public Connection startConnect(final Address address, final TckEndpoint endpoint) {
        final Connection connection = node.connect(address, endpoint);
        endpoint.bind(connection);
        return connection;
    }

    /** Connects and returns the new endpoint once it is open. */
    public TckEndpoint connect(final Address address) {
        return connect(address, newEndpoint());
    }

    /** Connects the given endpoint and returns it once it is open. */
    public TckEndpoint connect(final Address address, final TckEndpoint endpoint) {
        startConnect(address, endpoint);
        awaitOpen(endpoint);
        return endpoint;
    }

    /** Waits for {@code onOpen}. */
    public void awaitOpen(final TckEndpoint endpoint) {
        await(
                "onOpen of a connection to "
                        + endpoint.connection().remoteAddress().text(),
                endpoint,
                () -> {
                    if (endpoint.reason() != null && !endpoint.isOpened()) {
                        throw new AssertionError("a connection to "
                                + endpoint.connection().remoteAddress().text() + " closed instead of opening: "
                                + endpoint.reason());
                    }
                    return endpoint.isOpened();
                });
    }

    /**
     * Retries an incomplete flush and, in caller-driven mode, polls.
     *
     * @param endpoint the endpoint whose connection is polled if the transport is polled per connection.
     * @return the work count.
     */
    public int poll(final TckEndpoint endpoint) {
        if (isPendingFlush) {
            isPendingFlush = endpoint.connection().flush() == SendStatus.BACK_PRESSURED;
        }
        if (threadingMode == ThreadingMode.INTERNAL) {
            return 0;
        }
        final int workCount = node.poll(POLL_LIMIT);
        // After any work, let the caller check its condition before the second poll, which may block.
        return workCount == 0 && guarantees.ioModel().isThreadPerConnection()
                ? endpoint.connection().poll(POLL_LIMIT)
                : workCount;
    }

    /** Sends one message, and retries while the connection is back-pressured. */
    public void send(final TckEndpoint endpoint, final int length, final TckCommand command) {
        SendStatus status = endpoint.offer(length, command);
        if (status == SendStatus.BACK_PRESSURED) {
            final SendStatus[] last = {status};
            await("a back-pressured send of " + length + " bytes", endpoint, () -> {
                last[0] = endpoint.offer(length, command);
                return last[0] != SendStatus.BACK_PRESSURED;
            });
            status = last[0];
        }
        if (status != SendStatus.ACCEPTED) {
            throw new AssertionError(
                    "send of " + length + " bytes on an open connection returned " + status + describe());
        }
    }

    /** Sends one message and waits for its echo. Retransmits if the transport is unreliable. */
    public void roundTrip(final TckEndpoint endpoint, final int length) {
        roundTrip(endpoint, length, TckCommand.ECHO);
    }

    /**
     * Sends one message and waits for the response.
     *
     * @param command a command that causes a response.
     */
    public void roundTrip(final TckEndpoint endpoint, final int length, final TckCommand command) {
        final long before = endpoint.delivered();
        final long[] sentNs = {System.nanoTime()};
        send(endpoint, length, command);
        await("the echo of a message of " + length + " bytes", endpoint, () -> {
            if (!guarantees.has(Guarantee.RELIABLE) && System.nanoTime() - sentNs[0] > RETRANSMIT_INTERVAL_NS) {
                sentNs[0] = System.nanoTime();
                endpoint.offer(length, command);
            }
            return endpoint.delivered() > before;
        });
    }

    /** Flushes and polls until this client's callbacks make a condition true, with the default timeout. */
    public void await(final String description, final TckEndpoint endpoint, final BooleanSupplier condition) {
        await(description, timeoutNs, endpoint, condition);
    }

    /** Flushes and polls until an endpoint has a total number of messages. Each restarts the timeout, so a slow host cannot fail a test. */
    public void awaitDelivered(final String description, final TckEndpoint endpoint, final long count) {
        flush(endpoint);
        awaitWithoutFlush(description, endpoint, true, () -> endpoint.delivered() >= count);
    }

    /**
     * Flushes and polls until this client's callbacks make a condition true.
     *
     * @param description the awaited event, for the failure message.
     */
    public void await(
            final String description,
            final long waitTimeoutNs,
            final TckEndpoint endpoint,
            final BooleanSupplier condition) {
        flush(endpoint);
        Await.until(description, waitTimeoutNs, failFast(condition), () -> poll(endpoint), this::describe);
    }

    /**
     * Polls until a condition is true, without flushing, because another thread is sending. Each delivery restarts the
     * timeout.
     *
     * @param description the awaited event, for the failure message.
     * @param expectsResponses whether messages keep arriving, so that a blocking poll is safe.
     */
    public void awaitWithoutFlush(
            final String description,
            final TckEndpoint endpoint,
            final boolean expectsResponses,
            final BooleanSupplier condition) {
        final IntSupplier workCount = expectsResponses ? () -> poll(endpoint) : () -> pollNonBlocking(endpoint);
        Await.until(description, timeoutNs, failFast(condition), workCount, endpoint::delivered, this::describe);
    }

    /** Waits until the peer makes a condition true, with the default timeout. Avoids blocking polls. */
    public void awaitPeer(final String description, final TckEndpoint endpoint, final BooleanSupplier condition) {
        awaitPeer(description, timeoutNs, endpoint, condition);
    }

    /**
     * Waits until the peer makes a condition true. Avoids blocking polls.
     *
     * @param description the awaited event, for the failure message.
     */
    public void awaitPeer(
            final String description,
            final long waitTimeoutNs,
            final TckEndpoint endpoint,
            final BooleanSupplier condition) {
        flush(endpoint);
        Await.until(description, waitTimeoutNs, failFast(condition), () -> pollNonBlocking(endpoint), this::describe);
    }

    /** Polls for a period in which no event is expected. Avoids blocking polls. */
    public void pollFor(final long durationNs, final TckEndpoint endpoint) {
        Await.runFor(durationNs, () -> pollNonBlocking(endpoint));
    }

    /** Polls until the connection closes or the thread is interrupted. */
    public void pollUntilClosed(final TckEndpoint endpoint) {
        while (endpoint.reason() == null && !Thread.currentThread().isInterrupted()) {
            Await.runFor(RETRANSMIT_INTERVAL_NS, () -> poll(endpoint));
        }
    }

    @Override
    public void close() {
        node.close();
    }

    // A violation ends the wait immediately, because the condition may then never become true.
    private BooleanSupplier failFast(final BooleanSupplier condition) {
        return () -> {
            final boolean isMet = condition.getAsBoolean();
            violations.check();
            return isMet;
        };
    }

    // A half-duplex transport may transmit only during a poll, so it must be polled even if that blocks.
    private int pollNonBlocking(final TckEndpoint endpoint) {
        if (!guarantees.ioModel().blocksInPoll() || !guarantees.has(Guarantee.DUPLEX)) {
            return poll(endpoint);
        }
        if (isPendingFlush) {
            // The peer may have read more since the last flush.
            flush(endpoint);
        }
        return 0;
    }

    private void flush(final TckEndpoint endpoint) {
        if (endpoint.isOpened()) {
            isPendingFlush = endpoint.connection().flush() == SendStatus.BACK_PRESSURED;
        }
    }

    long deliveries() {
        return endpoints.stream().mapToLong(TckEndpoint::delivered).sum();
    }

    /** Returns the recent events of the last two connections. */
    String trace() {
        return endpoints.stream()
                .skip(Math.max(0, endpoints.size() - 2))
                .map(TckEndpoint::trace)
                .collect(Collectors.joining("\n"));
    }

    private String describe() {
        final StringBuilder text = new StringBuilder();
        for (final TckEndpoint endpoint : endpoints) {
            if (text.length() < 400) {
                text.append("; ").append(endpoint);
            }
        }
        final String violationText = violations.text();
        return text + (violationText.isEmpty() ? "" : "; " + violationText);
    }
}
