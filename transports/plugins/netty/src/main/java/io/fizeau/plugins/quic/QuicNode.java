package io.fizeau.plugins.quic;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.LoopNode;
import io.fizeau.plugins.loop.LoopSettings;
import io.fizeau.transports.keys.KeyDirectory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.quic.BoringSSLContextOption;
import io.netty.handler.codec.quic.EpollQuicUtils;
import io.netty.handler.codec.quic.QuicChannelOption;
import io.netty.handler.codec.quic.QuicClientCodecBuilder;
import io.netty.handler.codec.quic.QuicCodecBuilder;
import io.netty.handler.codec.quic.QuicCongestionControlAlgorithm;
import io.netty.handler.codec.quic.QuicServerCodecBuilder;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.SegmentedDatagramPacketAllocator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A node with one UDP socket for each listener and each client connection. Confined to the event loop. */
final class QuicNode extends LoopNode {
    private static final String APPLICATION_PROTOCOL = "fizeau";

    private static final int MAX_GSO_SEGMENTS = 10;

    private static final int KEEP_ALIVES_PER_LIVENESS = 5;

    private final QuicSettings quic;
    private final KeyDirectory keys;
    private @Nullable QuicSslContext clientTls; // created by the first connect

    QuicNode(final LoopSettings settings, final QuicSettings quic, final KeyDirectory keys, final NodeContext context) {
        super(settings, context);
        this.quic = quic;
        this.keys = keys;
    }

    int streamCount() {
        return quic.streamCount();
    }

    SegmentedDatagramPacketAllocator segmentation() {
        return quic.usesGso()
                ? EpollQuicUtils.newSegmentedAllocator(MAX_GSO_SEGMENTS)
                : SegmentedDatagramPacketAllocator.NONE;
    }

    long keepAliveIntervalNs() {
        return quic.liveness().toNanos() / KEEP_ALIVES_PER_LIVENESS;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the bind error is reported
    protected Listener bind(final InetSocketAddress address, final ConnectionHandler handler) throws IOException {
        final QuicSslContext tls = QuicSslContextBuilder.forServer(keys.keyManagers()[0], null)
                .applicationProtocols(APPLICATION_PROTOCOL)
                .build();
        final int datagramBytes = DatagramSize.at(address.getAddress());
        final Channel socket = newSocket();
        final QuicListener listener = new QuicListener(this, socket, handler);
        socket.pipeline()
                .addLast(configure(new QuicServerCodecBuilder(), tls, datagramBytes)
                        .option(QuicChannelOption.SEGMENTED_DATAGRAM_PACKET_ALLOCATOR, segmentation())
                        .handler(listener.connectionInitializer())
                        .streamHandler(listener.streamInitializer())
                        .build());
        driver().await(driver().eventLoop().register(socket));
        final ChannelFuture bound = socket.bind(address);
        driver().await(bound);
        if (!bound.isSuccess()) {
            socket.close();
            throw new IOException(bound.cause());
        }
        return listener.onBound();
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final InetSocketAddress remoteAddress = address.resolve();
        final Channel socket = newSocket();
        socket.pipeline()
                .addLast(configure(new QuicClientCodecBuilder(), clientTls(), DatagramSize.toward(remoteAddress))
                        .build());
        final QuicConnection connection = add(new QuicConnection(this, address, handler, false));
        connection.connect(socket, remoteAddress);
        return connection;
    }

    private Channel newSocket() {
        final Channel socket = settings().io().newDatagramChannel();
        setBuffer(socket, ChannelOption.SO_RCVBUF, quic.receiveBufferBytes());
        setBuffer(socket, ChannelOption.SO_SNDBUF, quic.sendBufferBytes());
        return socket;
    }

    private <B extends QuicCodecBuilder<B>> B configure(
            final B builder, final QuicSslContext tls, final int datagramBytes) {
        // The first keep-alive after the peer's death restarts the idle timer (RFC 9000, section 10.1).
        final long idleTimeoutNs = quic.liveness().toNanos() - keepAliveIntervalNs();

        return builder.sslContext(tls)
                .maxIdleTimeout(idleTimeoutNs, TimeUnit.NANOSECONDS)
                .maxSendUdpPayloadSize(datagramBytes)
                .maxRecvUdpPayloadSize(datagramBytes)
                .initialMaxData(quic.windowBytes())
                .initialMaxStreamDataBidirectionalLocal(quic.streamWindowBytes())
                .initialMaxStreamDataBidirectionalRemote(quic.streamWindowBytes())
                .initialMaxStreamsBidirectional(quic.streamCount())
                .congestionControlAlgorithm(QuicCongestionControlAlgorithm.valueOf(quic.congestionControl()))
                .datagram(1, 1);
    }

    /** Trusts the certificates of the key directory, whatever host they name, as the TLS transports do. */
    private QuicSslContext clientTls() {
        if (clientTls == null) {
            try {
                final TrustManagerFactory trust =
                        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                trust.init(keys.trustStore());
                clientTls = QuicSslContextBuilder.forClient()
                        .trustManager(trust)
                        .endpointIdentificationAlgorithm(null)
                        .option(
                                BoringSSLContextOption.GROUPS,
                                new String[] {quic.group().standardName()})
                        .applicationProtocols(APPLICATION_PROTOCOL)
                        .build();
            } catch (final GeneralSecurityException e) {
                throw TransportException.badRequest("cannot use the certificates in " + keys.path() + ": " + e, e);
            }
        }
        return clientTls;
    }
}
