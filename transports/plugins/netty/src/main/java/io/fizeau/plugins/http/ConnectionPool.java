package io.fizeau.plugins.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.callback.CallbackConnection;
import io.fizeau.core.settings.Quantity;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.plugins.loop.LoopNode;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The connections to one server, as {@link RequestOptions} specifies. Confined to the event loop.
 *
 * <p>A connection is opened only for a request that waits, so a reconnect is part of that request's latency. The connection that
 * became free last is used first, so a light load stays on one.
 */
final class ConnectionPool extends CallbackConnection implements ClientOwner<CheckedExchange> {
    private static final long TIMEOUT_CHECK_MS = 100;
    private static final int MAX_TARGET_LENGTH = 120;

    /** The pool takes each chunk at once, and its requests are all alike, so flow control need not limit the responses. */
    private static final int WINDOW_BYTES = 1 << 30;

    private final RequestTemplate template;
    private final ClientConfig config;
    private final int maxStreams;
    private final LoopNode node;
    /** The addresses of the server's name. Those that fail are removed, until one connects or only one is left. */
    private final Deque<InetSocketAddress> addresses;

    private final Set<String> addressFailures = new LinkedHashSet<>();
    private final int maxConnections;
    private final long timeoutNs;
    private final Future<?> timeoutCheck;
    private final Deque<CheckedExchange> waiting = new ArrayDeque<>();
    private final Set<ClientChannel<CheckedExchange>> connections = new HashSet<>();
    /** One entry for each further request that a connection can take. */
    private final Deque<ClientChannel<CheckedExchange>> freeSlots = new ArrayDeque<>();

    private final Map<String, Long> failures = new HashMap<>();

    // Written by the event loop.
    private int inFlight;
    private int activeCount; // the connections that are not retired
    private int connectingCount;

    private long unreplacedCount;
    private long requestCount;
    private long reconnectCount;
    private long unansweredCount;
    private long receivedBytes;
    private long firstByteNs;
    private String redirectTarget = ""; // only the first, because each response may name another

    ConnectionPool(
            final LoopNode node,
            final HostPort address,
            final ConnectionHandler handler,
            final RequestTemplate template,
            final Settings options) {
        super(node, address, node.settings().maxMessageBytes(), handler, false);
        this.node = node;
        this.addresses = new ArrayDeque<>(address.resolveAll());
        this.template = template;
        this.maxConnections = options.get(RequestOptions.CONNECTIONS);
        this.maxStreams = options.get(RequestOptions.STREAMS);
        this.config = new ClientConfig(
                template.head,
                bodyBytes -> template.http1Head.duplicate(),
                template.url.isSecure(),
                maxStreams,
                template.expectedText != null);
        this.timeoutNs = options.get(RequestOptions.TIMEOUT).toNanos();
        this.timeoutCheck = node.driver()
                .eventLoop()
                .scheduleWithFixedDelay(this::expire, TIMEOUT_CHECK_MS, TIMEOUT_CHECK_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected SendStatus write(final DirectBuffer buffer, final int offset, final int length) {
        node.driver().checkThread();
        if (inFlight == maxConnections * maxStreams) {
            return SendStatus.BACK_PRESSURED;
        }
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        inFlight++;
        waiting.add(new CheckedExchange(template, message, System.nanoTime(), timeoutNs));
        sendWaiting();
        return SendStatus.ACCEPTED;
    }

    @Override
    public SendStatus flush() {
        return lifecycle.isOpen() && inFlight + queuedEvents() > 0 ? SendStatus.BACK_PRESSURED : super.flush();
    }

    @Override
    public SendStatus shutdownOutput() {
        return flush();
    }

    @Override
    public Map<String, Long> counters() {
        final Map<String, Long> counters = new HashMap<>(failures);
        if (unansweredCount > 0) {
            counters.put(RequestOptions.UNANSWERED, unansweredCount);
        }
        counters.putAll(Map.of(
                RequestOptions.REQUESTS,
                requestCount,
                RequestOptions.FIRST_BYTE_NS,
                firstByteNs,
                "reconnects",
                reconnectCount,
                "receivedBytes",
                receivedBytes));
        return counters;
    }

    @Override
    protected void disconnect() {
        timeoutCheck.cancel(false);
        waiting.clear();
        List.copyOf(connections).forEach(ClientChannel::close);
    }

    /** Gives the waiting requests to free connections, and opens connections for the rest. */
    private void sendWaiting() {
        while (!waiting.isEmpty() && !freeSlots.isEmpty()) {
            final ClientChannel<CheckedExchange> connection = freeSlots.pop();
            final Future<?> unused = connection.write(waiting.remove(), template.body.duplicate());
            connection.channel.flush();
        }
        final int connectionLimit = addresses.size() > 1 ? 1 : maxConnections;
        while (waiting.size() > connectingCount * maxStreams && activeCount < connectionLimit && lifecycle.isOpen()) {
            connect();
        }
    }

    private void connect() {
        final Channel channel = node.settings().io().newClientChannel();
        // An address that does not respond must leave time for the others.
        channel.config()
                .setConnectTimeoutMillis(
                        addresses.size() > 1
                                ? (int) TimeUnit.NANOSECONDS.toMillis(timeoutNs / (2L * addresses.size()))
                                : node.settings().connectTimeoutMs());
        final ClientChannel<CheckedExchange> connection = template.isHttp2
                ? new Http2ClientChannel<>(this, config, channel, WINDOW_BYTES)
                : new Http1ClientChannel<>(this, config, channel);
        connections.add(connection);
        activeCount++;
        connectingCount++;
        if (unreplacedCount > 0) {
            unreplacedCount--;
            reconnectCount++;
        }
        final HostPort peer = template.url.address();
        connection.connect(
                node.driver().eventLoop(),
                addresses.element(),
                template.tls.map(context -> context.newHandler(channel.alloc(), peer.host(), peer.port())));
    }

    /** The check of the headers would be a tenth of the client's user time, and nothing passes a response on. */
    @Override
    public boolean decodesStrictly() {
        return false;
    }

    @Override
    public void onReadComplete() {
        sendWaiting();
    }

    @Override
    public void onConnected() {
        connectingCount--;
        addresses.retainAll(List.of(addresses.element()));
        addressFailures.clear();
    }

    /** Tries the next address, or fails the request that has waited longest. If another connection has served it meanwhile, nothing has failed. */
    @Override
    public void onConnectFailed(final String failure) {
        connectingCount--;
        addressFailures.add(failure);
        if (addresses.size() > 1) {
            addresses.remove();
        } else if (!waiting.isEmpty()) {
            end(waiting.remove(), String.join("; ", addressFailures));
        }
    }

    @Override
    public void onFreeSlot(final ClientChannel<CheckedExchange> connection) {
        freeSlots.push(connection);
    }

    @Override
    public void onRetired(final ClientChannel<CheckedExchange> connection) {
        freeSlots.removeIf(connection::equals);
        activeCount--;
        unreplacedCount++;
    }

    @Override
    public void onClosed(final ClientChannel<CheckedExchange> connection) {
        connections.remove(connection);
        if (connection.hasFailed() || !connection.exchanges().isEmpty()) {
            unreplacedCount--; // its replacement is no orderly reconnect
        }
        sendWaiting();
    }

    @Override
    public void onReceived(final int bytes) {
        receivedBytes += bytes;
    }

    /** Queues the request again. It keeps its deadline. */
    @Override
    public void onUnprocessed(final CheckedExchange exchange) {
        if (exchange.isOverdue(System.nanoTime())) {
            end(exchange, timeout(exchange, "without a response"));
        } else {
            waiting.addFirst(exchange);
        }
    }

    /** Queues an idempotent request again. */
    @Override
    public void onUnanswered(final CheckedExchange exchange) {
        if (template.isIdempotent()) {
            unansweredCount++;
            onUnprocessed(exchange);
        } else {
            end(exchange, ClientChannel.CLOSED);
        }
    }

    /** Queues the request again, whatever its method. */
    @Override
    public void onRefused(final CheckedExchange exchange) {
        unansweredCount++;
        exchange.onRefused();
        onUnprocessed(exchange);
    }

    @Override
    public void onResponse(final CheckedExchange exchange) {
        end(
                exchange,
                exchange.isOverdue(System.nanoTime())
                        ? timeout(exchange, "with a late response")
                        : exchange.mismatch() + redirectAdvice(exchange));
    }

    /** Omits the credentials and the query of the target, which may be secrets. */
    private String redirectAdvice(final CheckedExchange exchange) {
        if (exchange.unexpectedLocation().isEmpty()) {
            return "";
        }
        if (redirectTarget.isEmpty()) {
            final String target = exchange.unexpectedLocation()
                    .replaceFirst("(?s)[?#;].*", "?...")
                    .replaceFirst("^([^/]*//)[^/]*@", "$1")
                    .replaceAll("[^!-~]", "_");
            redirectTarget = target.substring(0, Math.min(MAX_TARGET_LENGTH, target.length()));
        }
        return " redirects to " + redirectTarget + " (measure that URL, or the redirect with --expect-status "
                + exchange.status() + ')';
    }

    @Override
    public void onFailure(final CheckedExchange exchange, final String failure) {
        end(exchange, failure);
    }

    @Override
    public void onUnsolicitedResponse() {
        countFailure(ClientChannel.MALFORMED);
    }

    /** Ends a request, which has succeeded if {@code failure} is empty. */
    private void end(final CheckedExchange exchange, final String failure) {
        inFlight--;
        requestCount++;
        firstByteNs += exchange.firstByteNs();
        if (!failure.isEmpty()) {
            countFailure(failure);
        }
        dispatchMessage(exchange.message);
    }

    private void countFailure(final String failure) {
        failures.merge(RequestOptions.FAILED + failure, 1L, Long::sum);
    }

    private void expire() {
        final long nowNs = System.nanoTime();
        while (!waiting.isEmpty() && waiting.element().isOverdue(nowNs)) {
            final CheckedExchange exchange = waiting.remove();
            end(exchange, timeout(exchange, "without a connection"));
        }
        for (final ClientChannel<CheckedExchange> connection : List.copyOf(connections)) {
            for (final CheckedExchange exchange : connection.exchanges()) {
                if (exchange.isOverdue(nowNs)) {
                    connection.abort(timeout(
                            exchange, exchange.hasStatus() ? "in a response that did not end" : "without a response"));
                }
            }
        }
    }

    private String timeout(final CheckedExchange exchange, final String state) {
        return "timeout after " + Quantity.DURATION.format(timeoutNs) + ' '
                + (exchange.wasRefused() && !exchange.hasStatus() ? "with REFUSED_STREAM" : state);
    }
}
