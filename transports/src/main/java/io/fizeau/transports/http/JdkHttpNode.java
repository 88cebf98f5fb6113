package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.loop.NodeThreadFactory;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A connect-only node on the JDK's HTTP client, whose threads perform the I/O. The polling thread blocks until a
 * response arrives and delivers its messages. One thread polls and another may send.
 */
final class JdkHttpNode implements Node {
    private static final long READ_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TICK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CLOSE_TIMEOUT_MS = 500;

    private final HttpOptions options;
    final NodeContext context;
    private final CloseableHttpClient httpClient;
    private final String scheme;
    private final Map<HostPort, CompletableFuture<?>> probes = new ConcurrentHashMap<>();
    private final Set<JdkHttpConnection> connections = ConcurrentHashMap.newKeySet();
    private final Map<URI, CompletableFuture<?>> closeRequests = new ConcurrentHashMap<>();
    private final Queue<JdkHttpConnection> readyConnections = new ConcurrentLinkedQueue<>();
    private final ArrayDeque<JdkHttpConnection> retryConnections =
            new ArrayDeque<>(); // this and the next field are confined to the polling thread
    private long lastTickNs = System.nanoTime();
    private volatile @Nullable Thread waitingThread; // written by the polling thread
    private volatile boolean isClosed; // written by close

    /**
     * Creates a node.
     *
     * @param tls the client's TLS contexts, or null for cleartext.
     * @param context supplies threads and the error handler.
     */
    JdkHttpNode(final HttpOptions options, final @Nullable TlsContexts tls, final NodeContext context) {
        this.options = options;
        this.context = context;
        this.scheme = tls == null ? "http://" : "https://";
        this.httpClient = new CloseableHttpClient(options, tls, context);
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        throw new UnsupportedOperationException("the JDK client node cannot listen");
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        if (isClosed) {
            throw SocketErrors.nodeClosed(context.name());
        }
        final HostPort remote = SocketErrors.requireHostPort(options.transportName(), address);
        remote.resolve();
        final JdkHttpConnection connection = new JdkHttpConnection(this, options, remote, handler);
        connections.add(connection);
        final CompletableFuture<?> unused =
                probe(remote).whenComplete((response, failure) -> connection.requestSession(failure));
        return connection;
    }

    /**
     * Probes the server with a GET request, one at a time per address. For HTTP/2 this negotiates the protocol and
     * keeps all sessions on one connection, which a POST cannot do.
     */
    private CompletableFuture<?> probe(final HostPort address) {
        if (!options.isHttp2()) {
            return CompletableFuture.completedFuture(null);
        }
        final HttpRequest request = HttpRequest.newBuilder(uri(address, HttpSessionProtocol.ROOT_PATH))
                .GET()
                .build();
        return probes.compute(
                address,
                (key, previousProbe) -> afterCompletion(previousProbe)
                        .thenCompose(ignored -> client().sendAsync(request, HttpResponse.BodyHandlers.discarding())));
    }

    private static CompletableFuture<?> afterCompletion(final @Nullable CompletableFuture<?> previousFuture) {
        return previousFuture == null
                ? CompletableFuture.completedFuture(null)
                : previousFuture.handle((response, failure) -> Boolean.TRUE);
    }

    URI uri(final HostPort address, final String path) {
        return URI.create(scheme + address.text() + path);
    }

    HttpClient client() {
        return httpClient.client;
    }

    /** Queues a connection for the polling thread and wakes that thread. Thread-safe. */
    void onResponse(final JdkHttpConnection connection) {
        if (connection.markQueued()) {
            readyConnections.add(connection);
        }
        LockSupport.unpark(waitingThread);
    }

    /** Sends the DELETE request that closes a session. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    void sendClose(final URI sessionUri) {
        if (isClosed && closeRequests.size() > options.maxSessions()) {
            return;
        }
        final CompletableFuture<?> closeRequest = client().sendAsync(
                        HttpRequest.newBuilder(sessionUri).DELETE().build(), HttpResponse.BodyHandlers.discarding());
        closeRequests.put(sessionUri, closeRequest);
        final CompletableFuture<?> unused =
                closeRequest.whenComplete((response, failure) -> closeRequests.remove(sessionUri));
    }

    ExecutorService workers() {
        return httpClient.workers;
    }

    void remove(final JdkHttpConnection connection) {
        connections.remove(connection);
        LockSupport.unpark(waitingThread);
    }

    /** Delivers the messages of all connections, blocking briefly if there are none. */
    @Override
    public int poll(final int limit) {
        final int workCount = processResponses(limit);
        if (workCount > 0 || isClosed) {
            tick(System.nanoTime()); // a busy node must still run the timers of idle connections
            return workCount;
        }
        await(retryConnections.isEmpty() ? READ_TIMEOUT_NS : RETRY_INTERVAL_NS, () -> !readyConnections.isEmpty());
        return processResponses(limit);
    }

    private int processResponses(final int limit) {
        int workCount = 0;
        final int retryCount = retryConnections.size();
        while (workCount < limit && !readyConnections.isEmpty()) {
            workCount += processResponses(readyConnections.remove(), limit - workCount);
        }
        for (int i = 0; i < retryCount && workCount < limit; i++) {
            workCount += processResponses(retryConnections.remove(), limit - workCount);
        }
        return workCount;
    }

    private int processResponses(final JdkHttpConnection connection, final int limit) {
        connection.clearQueued();
        final ConnectionState previousState = connection.state();
        final int messageCount = connection.processResponse(limit);
        final int workCount = messageCount == 0 && connection.state() != previousState ? 1 : messageCount;
        if (connection.hasUndelivered() && connection.markQueued()) {
            (connection.isRetrying() ? retryConnections : readyConnections).add(connection);
        }
        return workCount;
    }

    /**
     * Parks until the condition holds or the timeout expires, running timers meanwhile. Called by the polling thread.
     */
    void await(final long timeoutNs, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        waitingThread = Thread.currentThread();
        while (!condition.getAsBoolean() && !isClosed) {
            final long nowNs = System.nanoTime();
            tick(nowNs);
            final long remainingNs = deadlineNs - nowNs;
            if (remainingNs <= 0 || Thread.currentThread().isInterrupted()) {
                break;
            }
            LockSupport.parkNanos(this, Math.min(remainingNs, connections.isEmpty() ? remainingNs : TICK_INTERVAL_NS));
        }
        waitingThread = null;
    }

    /** Runs the timers of all connections, at most once per tick. Called by the polling thread. */
    void tick(final long nowNs) {
        if (nowNs - lastTickNs >= TICK_INTERVAL_NS) {
            lastTickNs = nowNs;
            connections.forEach(connection -> connection.checkTimers(nowNs));
        }
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        List.copyOf(connections).forEach(JdkHttpConnection::close);
        LockSupport.unpark(waitingThread);
        awaitCloseRequests();
        List.copyOf(closeRequests.values()).forEach(closeRequest -> closeRequest.cancel(true));
        httpClient.close();
    }

    private void awaitCloseRequests() {
        try {
            CompletableFuture.allOf(closeRequests.values().toArray(new CompletableFuture<?>[0]))
                    .get(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final ExecutionException | TimeoutException e) {
            return; // the server times the session out
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A JDK HTTP client that can be closed. Thread-safe.
     *
     * @implNote Before JDK 21 the client has no close method: its selector thread exits on interrupt or after garbage
     *     collection. The client is therefore built in a dedicated thread group, and closing interrupts that group.
     */
    private static final class CloseableHttpClient {
        private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

        private final NodeContext context;
        private final NodeThreadFactory threadFactory;
        private final ExecutorService workers;
        private final ThreadGroup group = new ThreadGroup("fizeau-http");
        private final HttpClient client;

        CloseableHttpClient(final HttpOptions options, final @Nullable TlsContexts tls, final NodeContext context) {
            this.context = context;
            this.threadFactory = new NodeThreadFactory(context);
            this.workers = Executors.newCachedThreadPool(threadFactory);
            final HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(options.isHttp2() ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(Duration.ofNanos(options.connectTimeoutNs()))
                    .executor(workers);
            if (tls != null) {
                builder.sslContext(tls.clientContext()).sslParameters(tls.clientParameters());
            }
            this.client = buildInGroup(group, builder);
        }

        private HttpClient buildInGroup(final ThreadGroup threadGroup, final HttpClient.Builder builder) {
            try {
                return CompletableFuture.supplyAsync(builder::build, task -> {
                            final Thread builderThread = new Thread(threadGroup, task, "fizeau-http-builder");
                            builderThread.setDaemon(true);
                            builderThread.start();
                        })
                        .join();
            } catch (final CompletionException e) {
                workers.shutdownNow();
                final Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "cannot create the JDK's HTTP client: " + cause.getMessage(),
                        cause);
            }
        }

        void close() {
            // The group may also contain workers that the selector thread created.
            group.interrupt();
            workers.shutdownNow();
            final Thread[] groupThreads = new Thread[group.activeCount() + 1];
            final int count = group.enumerate(groupThreads);
            for (int i = 0; i < count; i++) {
                join(groupThreads[i]);
            }
            threadFactory.join();
        }

        private void join(final Thread thread) {
            boolean isInterrupted = false;
            final long startNs = System.nanoTime();
            while (thread.isAlive() && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) < JOIN_TIMEOUT_MS) {
                try {
                    thread.join(JOIN_TIMEOUT_MS);
                } catch (final InterruptedException e) {
                    isInterrupted = true;
                }
            }
            if (thread.isAlive()) {
                context.errors()
                        .onError(new TransportException(
                                RecoveryAction.FAIL_BENCHMARK,
                                "node " + context.name() + ": the JDK's HTTP client did not stop its thread "
                                        + thread.getName()));
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
