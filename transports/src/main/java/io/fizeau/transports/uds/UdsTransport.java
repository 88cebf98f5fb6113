package io.fizeau.transports.uds;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.DrivingSupport;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.blocking.BlockingStack;
import io.fizeau.transports.blocking.ThreadKind;
import io.fizeau.transports.blocking.ThreadKind.BlockingThreads;
import io.fizeau.transports.framing.StreamFraming.LengthPrefix;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.nio.ConnectionChannel.ChannelFactory;
import io.fizeau.transports.nio.NioStack;
import io.fizeau.transports.nio.NioStack.Wait;
import io.fizeau.transports.socket.SocketOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Unix domain sockets over {@code SocketChannel}: what {@code tcp-nio} is, between the processes of one host and of one user, without
 * the network's code below it.
 *
 * <p>A listener's socket file can be used by its owner alone and goes with the listener. One that a killed process has left is
 * replaced; whatever else is in the way is refused. Driving, sending and gathering are as in {@code tcp-nio}, and with
 * {@code wait=block} as in {@code tcp-blocking}.
 */
public final class UdsTransport extends BaseTransport {
    /** The kernel tells of a peer's end at once; this is what a busy host may need to hand it on. */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(1);

    /** A connect that finds the queue full fails at once, where TCP would try again: so the queue is as long as systems allow. */
    private static final Option<Integer> BACKLOG = Option.integer(
            "backlog",
            4096,
            1,
            65_535,
            "how many connects may wait to be accepted, more are refused (net.core.somaxconn caps it)");

    /** For the service loader. */
    public UdsTransport() {
        super(
                "uds",
                "Unix domain sockets, one thread for many connections, or one for each",
                List.of(
                        UnixWait.OPTION,
                        BlockingStack.READ_TIMEOUT,
                        ThreadKind.THREADS,
                        SocketOptions.MAX_MESSAGE,
                        SocketOptions.CONNECT_TIMEOUT,
                        SocketOptions.MESSAGE_TIMEOUT,
                        SocketOptions.SEND_BUFFER,
                        BACKLOG));
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        if (isBlocking(settings)) {
            return BlockingStack.guarantees(settings.get(SocketOptions.MAX_MESSAGE), LIVENESS_NS);
        }
        return NioStack.guarantees(
                settings.get(SocketOptions.MAX_MESSAGE),
                LIVENESS_NS,
                settings.get(UnixWait.OPTION).ofLoop,
                drivingOf(settings));
    }

    @Override
    public DrivingSupport driving(final Settings settings) {
        return isBlocking(settings) ? BlockingStack.DRIVING : DrivingSupport.BOTH;
    }

    @Override
    public Availability availability(final Settings settings) {
        return settings.get(ThreadKind.THREADS).availability();
    }

    /** A name in the folder for temporary files that nothing has. */
    @Override
    public Address loopbackAddress(final Settings settings) {
        try {
            final Path free = Files.createTempFile("fizeau-", ".sock");
            Files.delete(free);
            return new LocalPath(free.toString());
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "cannot make a file in the folder for temporary files: " + e.getMessage()
                            + "; make room, or set java.io.tmpdir",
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
        final int gathersBytes = CommonOptions.batchBytes(settings);
        final long connectTimeoutNs =
                settings.get(SocketOptions.CONNECT_TIMEOUT).toNanos();
        final long messageTimeoutNs =
                settings.get(SocketOptions.MESSAGE_TIMEOUT).toNanos();
        if (isBlocking(settings)) {
            return new BlockingStack(
                            name(),
                            new UnixSockets(family, connectTimeoutNs, BlockingStack.readTimeoutMs(settings)),
                            BlockingThreads.of(settings),
                            maxMessageBytes,
                            gathersBytes,
                            connectTimeoutNs,
                            messageTimeoutNs)
                    .open(context);
        }
        final NioStack stack = new NioStack(
                name(),
                family,
                ChannelFactory.PLAIN,
                new LengthPrefix(maxMessageBytes, gathersBytes),
                settings.get(UnixWait.OPTION).ofLoop,
                drivingOf(settings),
                maxMessageBytes,
                gathersBytes,
                connectTimeoutNs,
                messageTimeoutNs);
        return stack.open(settings, context);
    }

    private static boolean isBlocking(final Settings settings) {
        return settings.get(UnixWait.OPTION) == UnixWait.BLOCK;
    }

    /** How a node over Unix domain sockets looks for messages. */
    private enum UnixWait {
        /** As {@link Wait#READ}. */
        READ(Wait.READ),
        /** As {@link Wait#SELECT_NOW}. */
        SELECT_NOW(Wait.SELECT_NOW),
        /** As {@link Wait#SELECT}. */
        SELECT(Wait.SELECT),
        /** Each connection sleeps in a read of its own: by the caller who polls it, or on a thread of its own. */
        BLOCK(Wait.SELECT);

        static final Option<UnixWait> OPTION = Option.choice(
                "wait",
                UnixWait.class,
                READ,
                "one thread for all connections, which spins on the read itself, spins on the selector, or sleeps in it; or block:"
                        + " a thread for each, which sleeps in its read");

        /** The same for a node that is one loop; of no meaning for {@link #BLOCK}. */
        private final Wait ofLoop;

        UnixWait(final Wait ofLoop) {
            this.ofLoop = ofLoop;
        }
    }
}
