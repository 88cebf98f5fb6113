package io.fizeau.transports.uds;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.blocking.BlockingNodeConfig;
import io.fizeau.transports.blocking.BlockingThreadConfig;
import io.fizeau.transports.blocking.ThreadKind;
import io.fizeau.transports.framing.LengthPrefixFraming;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.ChannelFactory;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioWaitStrategy;
import io.fizeau.transports.socket.SocketOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Unix domain sockets over {@code SocketChannel}: the equivalent of {@code tcp-nio} between processes of one user on
 * one host, without the TCP/IP stack.
 *
 * <p>The socket file is accessible only to its owner and is removed with the listener. A stale one is replaced; any
 * other existing file is an error. Threading and batching work as in {@code tcp-nio}, or as in {@code tcp-blocking}
 * with {@code wait=block}.
 */
public final class UdsTransport extends BaseTransport {
    /**
     * The liveness timeout. The kernel reports a peer's death immediately, so the timeout only allows for scheduling
     * delay on a busy host.
     */
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The listen backlog. Unlike with TCP, a connect fails immediately if the backlog is full, so the default is the
     * usual system maximum.
     */
    private static final Option<Integer> BACKLOG = StandardOptions.backlog(4096);

    /** Creates the transport. Called by the service loader. */
    public UdsTransport() {
        super(
                "uds",
                "Unix domain sockets, with an event loop or a thread per connection",
                List.of(
                        UdsWaitStrategy.OPTION,
                        BlockingNodeConfig.READ_TIMEOUT,
                        ThreadKind.THREADS,
                        SocketOptions.MAX_MESSAGE,
                        StandardOptions.CONNECT_TIMEOUT,
                        SocketOptions.MESSAGE_TIMEOUT,
                        SocketOptions.SEND_BUFFER,
                        BACKLOG));
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.OTHER;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        if (isBlocking(settings)) {
            return BlockingNodeConfig.guarantees(settings.get(SocketOptions.MAX_MESSAGE), LIVENESS_TIMEOUT_NS);
        }
        return NioStack.guarantees(
                settings.get(SocketOptions.MAX_MESSAGE),
                LIVENESS_TIMEOUT_NS,
                settings.get(UdsWaitStrategy.OPTION).nioWaitStrategy,
                threadingModeOf(settings));
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return isBlocking(settings) ? BlockingNodeConfig.THREADING_SUPPORT : ThreadingSupport.BOTH;
    }

    @Override
    public Availability availability(final Settings settings) {
        return settings.get(ThreadKind.THREADS).availability();
    }

    /** Returns an unused path in the temporary directory. */
    @Override
    public Address loopbackAddress(final Settings settings) {
        try {
            final Path unusedPath = Files.createTempFile("fizeau-", ".sock");
            Files.delete(unusedPath);
            return new LocalPath(unusedPath.toString());
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "cannot create a file in the temporary directory: " + e.getMessage()
                            + "; free some space, or set java.io.tmpdir",
                    e);
        }
    }

    @Override
    public EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, CommonOptions.batchBytes(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final UnixFamily family = new UnixFamily(settings.get(SocketOptions.SEND_BUFFER), settings.get(BACKLOG));
        final int maxMessageBytes = settings.get(SocketOptions.MAX_MESSAGE);
        final int batchBytes = CommonOptions.batchBytes(settings);
        final long connectTimeoutNs =
                settings.get(StandardOptions.CONNECT_TIMEOUT).toNanos();
        final long messageTimeoutNs =
                settings.get(SocketOptions.MESSAGE_TIMEOUT).toNanos();
        if (isBlocking(settings)) {
            return new BlockingNodeConfig(
                            name(),
                            new UnixSockets(family, connectTimeoutNs, BlockingNodeConfig.readTimeoutMs(settings)),
                            BlockingThreadConfig.of(settings),
                            maxMessageBytes,
                            batchBytes,
                            connectTimeoutNs,
                            messageTimeoutNs)
                    .open(context);
        }
        final NioStack stack = new NioStack(
                name(),
                family,
                ChannelFactory.PLAIN,
                new LengthPrefixFraming(maxMessageBytes, batchBytes),
                settings.get(UdsWaitStrategy.OPTION).nioWaitStrategy,
                threadingModeOf(settings),
                maxMessageBytes,
                batchBytes,
                connectTimeoutNs,
                messageTimeoutNs);
        return stack.open(settings, context);
    }

    private static boolean isBlocking(final Settings settings) {
        return settings.get(UdsWaitStrategy.OPTION) == UdsWaitStrategy.BLOCK;
    }

    /** The way a Unix domain socket node waits for input. */
    private enum UdsWaitStrategy {
        /** As {@link NioWaitStrategy#READ}. */
        READ(NioWaitStrategy.READ),
        /** As {@link NioWaitStrategy#SELECT_NOW}. */
        SELECT_NOW(NioWaitStrategy.SELECT_NOW),
        /** As {@link NioWaitStrategy#SELECT}. */
        SELECT(NioWaitStrategy.SELECT),
        /** Blocking reads per connection, on the caller's thread or an internal one. */
        BLOCK(NioWaitStrategy.SELECT);

        static final Option<UdsWaitStrategy> OPTION = Option.choice(
                "wait",
                UdsWaitStrategy.class,
                READ,
                "how to wait for input: one thread for all connections spins on read, spins on selectNow or blocks in select;"
                        + " with block, a thread per connection blocks in read");

        /** The corresponding NIO strategy. Unused for {@link #BLOCK}. */
        private final NioWaitStrategy nioWaitStrategy;

        UdsWaitStrategy(final NioWaitStrategy nioWaitStrategy) {
            this.nioWaitStrategy = nioWaitStrategy;
        }
    }
}
