package io.fizeau.transports.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that, with internal threads, callbacks may send while a user thread sends or flushes. The user cannot know when
 * the transport has finished writing what a callback sent.
 */
@Timeout(30)
@Tag("ci")
class ConcurrentSendIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MESSAGES = 20_000;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp-nio?threading=internal",
                "tcp-nio?threading=internal&sends=batched",
                "tcp-nio?threading=internal+crc32c",
                "tcp-nio?threading=internal+lz4",
                "tcp-nio?threading=internal&sends=batched+crc32c+lz4",
                "uds?threading=internal",
                "tcp-blocking?threading=internal",
                "tcp-blocking?threading=internal&sends=batched",
                "tcp-blocking?threading=internal+crc32c",
                "tcp-blocking?threading=internal+lz4",
                "uds?wait=block&threading=internal",
                "uds?wait=block&threading=internal&sends=batched"
            })
    void shouldDeliverExactlyOnceWhenCallbackAndUserThreadSendConcurrently(final String spec) {
        final ConfiguredTransport transport = Transports.installed().resolve(spec);
        final MessageCountingHandler counter = new MessageCountingHandler();
        final CallbackSender callbackSender = new CallbackSender();
        try (Node server = transport.open(NodeContext.named("server", errors::add));
                Node client = transport.open(NodeContext.named("client", errors::add))) {
            final Listener listener = server.listen(transport.loopbackAddress(), counter);
            assertThat(listener.threadingMode()).isEqualTo(ThreadingMode.INTERNAL);
            final Connection connection = client.connect(listener.address(), callbackSender);
            final UnsafeBuffer message = new UnsafeBuffer(new byte[32]);
            int sent = 0;
            while (!callbackSender.isDone && connection.state() != ConnectionState.CLOSED && errors.isEmpty()) {
                connection.flush();
                if (callbackSender.isOpen
                        && sent < MESSAGES
                        && connection.send(message, 0, 32) == SendStatus.ACCEPTED) {
                    sent++;
                }
            }
            assertThat(errors).isEmpty();
            assertThat(connection.flush()).isIn(SendStatus.ACCEPTED, SendStatus.BACK_PRESSURED);
            final int expected = MESSAGES + sent;
            await().atMost(TIMEOUT).until(() -> {
                connection.flush();
                return counter.messages.get() >= expected;
            });
            assertThat(counter.messages).hasValue(expected);
            assertThat(counter.areAllIntact).isTrue();
        }
        assertThat(errors).isEmpty();
    }

    /** Sends all its messages from inside onOpen. */
    private static final class CallbackSender implements ConnectionHandler {
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[32]);
        private volatile boolean isOpen;
        private volatile boolean isDone;

        @Override
        public void onOpen(final Connection connection) {
            isOpen = true;
            int sent = 0;
            while (sent < MESSAGES && !Thread.currentThread().isInterrupted()) {
                final SendStatus status = connection.send(message, 0, 32);
                if (status == SendStatus.ACCEPTED) {
                    sent++;
                } else if (status == SendStatus.CLOSED) {
                    break;
                }
            }
            isDone = true;
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return Delivery.CONSUMED;
        }
    }

    private static final class MessageCountingHandler implements ConnectionHandler {
        private final AtomicInteger messages = new AtomicInteger();
        private volatile boolean areAllIntact = true;

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            areAllIntact &= length == 32;
            messages.incrementAndGet();
            return Delivery.CONSUMED;
        }
    }
}
