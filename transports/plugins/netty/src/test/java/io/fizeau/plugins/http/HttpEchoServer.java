package io.fizeau.plugins.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;

/** A server on its own thread. It echoes each message, except one that begins with {@link #SINK}. */
final class HttpEchoServer implements ConnectionHandler, AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final byte SINK = '#';

    final Queue<CloseReason> closeReasons = new ConcurrentLinkedQueue<>();
    final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    final AtomicLong messageCount = new AtomicLong();
    /** The status of a second send for each echoed request. */
    final Queue<SendStatus> secondSends = new ConcurrentLinkedQueue<>();

    private final String spec;
    private final CompletableFuture<Listener> listener = new CompletableFuture<>();
    private final CompletableFuture<Void> done;
    private volatile boolean isStopped;
    private volatile boolean isPaused;

    HttpEchoServer(String spec) {
        this.spec = spec;
        this.done = CompletableFuture.runAsync(this::run, task -> new Thread(task, "echo-server").start());
        CompletableFuture.anyOf(listener, done).join();
    }

    private void run() {
        try (Node node =
                Transports.installed().resolve(spec + "&wait=select").open(NodeContext.named("server", errors::add))) {
            listener.complete(node.listen(HostPort.loopback(), this));
            while (!isStopped) {
                node.poll(64);
            }
        }
    }

    Address address() {
        return listener.join().address();
    }

    long rejectedCount() {
        return listener.join().rejectedCount();
    }

    void setPaused(boolean isPaused) {
        this.isPaused = isPaused;
    }

    /** Waits for a rejection, and checks that it is the only one, and is reported in one line. */
    void assertRejected(String reason) {
        await().atMost(TIMEOUT).until(() -> !errors.isEmpty());
        assertThat(rejectedCount()).isEqualTo(1);
        assertThat(errors)
                .singleElement()
                .satisfies(error -> assertThat(error)
                        .hasMessageStartingWith(spec.substring(0, spec.indexOf('?')) + " refused 127.0.0.1:")
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("\n"));
    }

    void assertClosed(CloseReason reason) {
        await().atMost(TIMEOUT).until(() -> !closeReasons.isEmpty());
        assertThat(closeReasons).containsExactly(reason);
    }

    @Override
    public Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length) {
        if (isPaused) {
            return Delivery.RETRY;
        }
        if (length == 0 || buffer.getByte(offset) != SINK) {
            assertThat(connection.send(buffer, offset, length)).isEqualTo(SendStatus.ACCEPTED);
            secondSends.add(connection.send(buffer, offset, length));
        }
        messageCount.incrementAndGet();
        return Delivery.CONSUMED;
    }

    @Override
    public void onClosed(Connection connection, CloseReason reason) {
        closeReasons.add(reason);
    }

    @Override
    public void close() {
        isStopped = true;
        done.join();
    }
}
