package io.fizeau.core.transport;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;

/**
 * An open instance of a {@link Transport} in one process, which creates listeners and connections.
 *
 * <p>A node owns the resources that its connections share, such as a selector, a media driver, a TLS context or
 * threads. It can act as client and server at the same time, as a node of a consensus cluster does.
 *
 * <p><b>Threading modes.</b> With {@link ThreadingMode#CALLER}, the node makes progress only when it is polled.
 * {@link #poll(int)} runs the full duty cycle (accepts, connects, timers, acknowledgements and message delivery) and
 * must be called at least every 100 ms. {@link Connection#poll(int)} checks a single connection and is the
 * lowest-latency way to wait for a message. With {@link ThreadingMode#INTERNAL}, the transport's internal threads do all of this
 * work, and polling returns 0.
 *
 * <p><b>Thread safety.</b> Any thread may call {@link #close()} at any time, even during a poll. In caller-driven mode,
 * only one thread at a time may call {@code poll}, {@code connect} or {@code listen}, or poll the node's connections.
 * As an exception, {@link IoModel#THREAD_PER_CONNECTION} allows one polling thread per connection. With internal
 * threads, any thread may call {@code connect} and {@code listen}. A callback must not call {@code poll},
 * {@code listen} or {@code close} on its node. {@link IoModel#EVENT_LOOP} restricts all these calls to one thread.
 */
public interface Node extends AutoCloseable {
    /**
     * Binds a listener to an address. Peers can connect as soon as this method returns.
     *
     * @param address the local address. Port 0 selects an ephemeral port, which {@link Listener#address()} reports.
     * @param handler receives the callbacks of all accepted connections, starting with
     *     {@link ConnectionHandler#onOpen(Connection)}.
     * @throws TransportException if the address is in use, is not local, or has a type that this transport does not
     *     support.
     */
    Listener listen(Address address, ConnectionHandler handler);

    /**
     * Initiates a connection to a listener.
     *
     * <p>This method returns a {@link ConnectionState#CONNECTING} connection without blocking, so an event loop may
     * call it. Only a transport with blocking delivery may complete or fail the attempt before returning. Provided that
     * the node is being driven, either {@link ConnectionHandler#onOpen(Connection)} or {@link
     * ConnectionHandler#onClosed(Connection, CloseReason)} is called within the transport's connect timeout. Use {@link
     * Connections#awaitOpen(Node, Connection, java.time.Duration)} to wait for the outcome.
     *
     * @param address the address of the peer's listener.
     * @param handler receives the callbacks of this connection.
     * @return the new connection. If the peer cannot be reached, no exception is thrown; the connection closes with
     *     {@link CloseReason#UNREACHABLE}.
     * @throws TransportException if this transport does not support the address type, or resources are exhausted.
     */
    Connection connect(Address address, ConnectionHandler handler);

    /**
     * Opens a one-to-many stream. May block for milliseconds, and may be called from a callback.
     *
     * @implSpec optional; see {@link Transport#groupSupport}.
     * @param listenerAddress the address of one of this node's listeners, which selects the network.
     * @throws TransportException if the transport has no group send, or the network does not allow it.
     */
    default GroupSender openGroup(final Address listenerAddress) {
        throw TransportException.badRequest("this transport has no group send");
    }

    /**
     * Starts to join a one-to-many stream. May block for milliseconds, but does not wait for the sender.
     *
     * @implSpec optional; see {@link Transport#groupSupport}.
     * @param listenerAddress the address at which this node would connect to the sender's listener.
     * @param groupId the result of {@link GroupSender#id()}.
     * @throws TransportException if the transport has no group send, or the network does not allow it.
     */
    default GroupReceiver joinGroup(final Address listenerAddress, final long groupId, final GroupHandler handler) {
        throw TransportException.badRequest("this transport has no group send");
    }

    /**
     * Runs one duty cycle for all caller-driven listeners and connections.
     *
     * <p>This method does not block, unless the settings select a blocking wait strategy. For example,
     * {@code tcp-nio?wait=select} blocks for up to 100 ms or until {@link #close()} is called.
     *
     * <p>With {@link IoModel#THREAD_PER_CONNECTION}, this method may have no work of its own.
     *
     * @param limit the maximum number of messages to deliver, at least 1.
     * @return the work count, which covers delivered messages, accepted or closed connections, and I/O progress. 0
     *     means that the caller may idle. A closed node always returns 0.
     */
    int poll(int limit);

    /**
     * Makes the {@link #poll} that blocks now, or else the next one, return at once. Thread-safe.
     *
     * @implSpec The default does nothing, which is right for a node whose polls never block.
     */
    default void wakeUp() {}

    /**
     * Closes all listeners and connections, and wakes any thread that is blocked on them. The handlers receive
     * {@link CloseReason#LOCAL}. When this method returns, all of the node's threads, files, ports and shared memory
     * have been released. Idempotent and thread-safe.
     */
    @Override
    void close();
}
