package io.fizeau.examples;

import io.fizeau.core.simple.Acceptor;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.WireProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;
import org.zeromq.ZMQException;

/**
 * ZeroMQ over JeroMQ, with a ROUTER socket per server and a DEALER socket per client. ZeroMQ hides the connection state, so
 * the transport does not declare {@link Guarantee#CONNECTED}.
 */
public final class ZeroMqTransport implements SimpleTransport {
    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int MESSAGES_PER_POLL = 64;
    private static final int LINGER_MS = 2_000;

    /** JeroMQ 0.6.0 occasionally stalls while connecting, and by default retries only after 30 s. */
    private static final int HANDSHAKE_TIMEOUT_MS = 200;

    @Override
    public TransportDescription describe() {
        return new TransportDescription("zeromq", "JeroMQ: DEALER and ROUTER", WireProtocol.TCP, MAX_MESSAGE_BYTES)
                .guarantees(
                        Guarantee.RELIABLE,
                        Guarantee.ORDERED,
                        Guarantee.FLOW_CONTROLLED,
                        Guarantee.ALLOCATES,
                        Guarantee.UNCOMPRESSED)
                .ioModel(IoModel.LIBRARY_QUEUE);
    }

    @Override
    public Acceptor listen(final Endpoint endpoint) {
        final ZContext context = newContext(endpoint);
        final ZMQ.Socket socket = context.createSocket(SocketType.ROUTER);
        socket.setRouterMandatory(true); // otherwise it silently drops messages to a peer whose queue is full
        try {
            socket.bind("tcp://" + endpoint.authority());
        } catch (final ZMQException e) {
            context.close();
            throw e;
        }
        final String boundAddress = socket.getLastEndpoint();
        return new Router(context, socket, Integer.parseInt(boundAddress.substring(boundAddress.lastIndexOf(':') + 1)));
    }

    @Override
    public MessageChannel connect(final Endpoint endpoint) {
        final ZContext context = newContext(endpoint);
        final ZMQ.Socket socket = context.createSocket(SocketType.DEALER);
        socket.setHandshakeIvl(HANDSHAKE_TIMEOUT_MS);
        socket.connect("tcp://" + endpoint.authority());
        return new MessageChannel() {
            @Override
            protected boolean offer(final DirectBuffer message, final int offset, final int length) {
                return socket.send(toArray(message, offset, length), ZMQ.DONTWAIT);
            }

            @Override
            protected void poll() {
                final byte[] message = socket.recv(ZMQ.DONTWAIT);
                if (message != null) {
                    deliver(message);
                }
            }

            @Override
            protected void close() {
                context.close();
            }
        };
    }

    private static ZContext newContext(final Endpoint endpoint) {
        final ZContext context = new ZContext();
        context.setThreadFactor((task, name) -> endpoint.threads().newThread(task));
        context.setLinger(LINGER_MS);
        return context;
    }

    private static byte[] toArray(final DirectBuffer message, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        message.getBytes(offset, bytes);
        return bytes;
    }

    /** A server whose channels share one socket, which prefixes each message with the client's identity. */
    private static final class Router extends Acceptor {
        private final Map<ByteBuffer, MessageChannel> clients = new HashMap<>();
        private final ZContext context;
        private final ZMQ.Socket socket;
        private final int port;

        Router(final ZContext context, final ZMQ.Socket socket, final int port) {
            this.context = context;
            this.socket = socket;
            this.port = port;
        }

        @Override
        protected int port() {
            return port;
        }

        @Override
        protected void poll() {
            for (int i = 0; i < MESSAGES_PER_POLL; i++) {
                final byte[] identity = socket.recv(ZMQ.DONTWAIT);
                if (identity == null) {
                    return;
                }
                final byte[] message = socket.recv(ZMQ.DONTWAIT);
                clients.computeIfAbsent(ByteBuffer.wrap(identity), key -> acceptClient(identity))
                        .deliver(message);
            }
        }

        private MessageChannel acceptClient(final byte[] identity) {
            final MessageChannel channel = new MessageChannel() {
                @Override
                protected boolean offer(final DirectBuffer message, final int offset, final int length)
                        throws IOException {
                    return send(identity, toArray(message, offset, length));
                }

                @Override
                protected void poll() {
                    Router.this.poll();
                }

                @Override
                protected void close() {
                    // The identity stays known, so that a late message does not open another channel.
                }
            };
            accept(channel);
            return channel;
        }

        /** The library usually returns the error for a client that has left, but sometimes throws it. */
        private boolean send(final byte[] identity, final byte[] message) throws IOException {
            try {
                if (socket.send(identity, ZMQ.DONTWAIT | ZMQ.SNDMORE) && socket.send(message, ZMQ.DONTWAIT)) {
                    return true;
                }
            } catch (final ZMQException e) {
                throw new IOException(e);
            }
            if (socket.errno() == ZMQ.Error.EHOSTUNREACH.getCode()) {
                throw new IOException("the client has left");
            }
            return false;
        }

        @Override
        protected void close() {
            context.close();
        }
    }
}
