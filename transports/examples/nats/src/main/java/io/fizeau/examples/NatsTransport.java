package io.fizeau.examples;

import io.fizeau.core.simple.Acceptor;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.WireProtocol;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.MessageHandler;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Core NATS through a broker. Clients publish to one subject, and the server tells them apart by their reply subjects. The
 * broker drops messages for a slow subscriber, so delivery is not guaranteed.
 */
public final class NatsTransport implements SimpleTransport {
    private static final String REQUESTS = "fizeau.requests";
    private static final int LIBRARY_THREADS = 4; // reader, writer, dispatcher and timer
    private static final int MAX_MESSAGE_BYTES = 1 << 20; // the broker's default max_payload

    @Override
    public TransportDescription describe() {
        return new TransportDescription("nats", "core NATS through a broker", WireProtocol.TCP, MAX_MESSAGE_BYTES)
                .guarantees(Guarantee.ORDERED, Guarantee.ALLOCATES, Guarantee.UNCOMPRESSED)
                .ioModel(IoModel.LIBRARY_CALLBACKS)
                // Debian installs the broker in a directory that is only on the PATH of root.
                .process("PATH=$PATH:/usr/sbin nats-server --addr {host} --port {port}", "Server is ready");
    }

    @Override
    public Acceptor listen(final Endpoint endpoint) throws Exception {
        final BrokerSession session = new BrokerSession(endpoint);
        final Map<String, MessageChannel> clients = new ConcurrentHashMap<>();
        final Acceptor acceptor = new Acceptor() {
            @Override
            protected int port() {
                return endpoint.address().getPort();
            }

            @Override
            protected void close() throws InterruptedException {
                session.close();
            }
        };
        session.subscribe(REQUESTS, message -> {
            MessageChannel channel = clients.get(message.getReplyTo());
            if (channel == null) {
                channel = new NatsChannel(session, message.getReplyTo(), null);
                clients.put(message.getReplyTo(), channel);
                acceptor.accept(channel);
            }
            channel.deliver(message.getData());
        });
        return acceptor;
    }

    @Override
    public MessageChannel connect(final Endpoint endpoint) throws Exception {
        final BrokerSession session = new BrokerSession(endpoint);
        final String inbox = session.connection.createInbox();
        final MessageChannel channel = new NatsChannel(session, REQUESTS, inbox);
        session.subscribe(inbox, message -> channel.deliver(message.getData()));
        return channel;
    }

    /** A connection to the broker, whose threads come from Fizeau. */
    private static final class BrokerSession {
        private final ScheduledExecutorService executor;
        private final Connection connection;

        BrokerSession(final Endpoint endpoint) throws IOException, InterruptedException {
            executor = Executors.newScheduledThreadPool(LIBRARY_THREADS, endpoint.threads());
            try {
                connection = Nats.connect(Options.builder()
                        .server("nats://" + endpoint.authority())
                        .executor(executor)
                        .scheduledExecutor(executor)
                        .errorListener(new ErrorListener() {})
                        .noReconnect()
                        .build());
            } catch (final IOException e) {
                executor.shutdownNow();
                throw e;
            }
        }

        /** Blocks until the broker knows the subscription. */
        void subscribe(final String subject, final MessageHandler handler)
                throws TimeoutException, InterruptedException {
            connection.createDispatcher(handler).subscribe(subject);
            connection.flush(Duration.ofSeconds(5));
        }

        void close() throws InterruptedException {
            connection.close();
            executor.shutdownNow();
        }
    }

    /** Publishes to a subject. A client's channel has an inbox and owns its session; the server's channels share one. */
    private static final class NatsChannel extends MessageChannel {
        private final BrokerSession session;
        private final String subject;
        private final @Nullable String inbox;

        NatsChannel(final BrokerSession session, final String subject, final @Nullable String inbox) {
            this.session = session;
            this.subject = subject;
            this.inbox = inbox;
        }

        @Override
        protected boolean offer(final DirectBuffer message, final int offset, final int length) {
            final byte[] payload = new byte[length];
            message.getBytes(offset, payload);
            session.connection.publish(subject, inbox, payload); // the library's writer thread batches and flushes
            return true;
        }

        @Override
        protected void close() throws InterruptedException {
            if (inbox != null) {
                session.close();
            }
        }
    }
}
