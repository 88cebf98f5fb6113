package io.fizeau.transports.aeron;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.transports.aeron.AeronNode.NodeConfig;
import io.fizeau.transports.aeron.Medium.Target;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.agrona.BitUtil;

/**
 * Aeron over unicast UDP. On few processors the embedded driver has no threads and is invoked by the thread that polls; with
 * enough of them it has three.
 */
public final class AeronUdp extends AeronTransport {
    /** Two such drivers spin on four threads, and two applications on two. */
    private static final int DEDICATED_FROM_PROCESSORS = 8;

    /** Chosen once, because the JVM's CPU count follows the affinity of the calling thread, which may be pinned later. */
    private static final ThreadingMode DEFAULT_THREADING =
            Runtime.getRuntime().availableProcessors() >= DEDICATED_FROM_PROCESSORS
                    ? ThreadingMode.DEDICATED
                    : ThreadingMode.INVOKER;

    /** Bounds the logs, which take at least six times the window. */
    private static final int MAX_DERIVED_WINDOW_BYTES = 8 << 20;

    private static final int LARGEST_MTU = 65_504;
    private static final int MAX_BUFFER_BYTES = 1 << 28;
    private static final Option<Integer> MTU =
            Option.bytes("mtu", 1408, 64, LARGEST_MTU, "longest datagram, a multiple of 32; 8192 suits the loopback");
    private static final Option<Integer> WINDOW = Option.bytes(
            "window",
            128 << 10,
            1 << 10,
            MAX_BUFFER_BYTES,
            "receiver window, at most socketBuffer; unless given, it follows pathBytes");
    private static final Option<Integer> SOCKET_BUFFER = Option.bytes(
            "socketBuffer",
            200 << 10,
            1 << 12,
            MAX_BUFFER_BYTES,
            "socket buffers; the kernel's limit is net.core.rmem_max");

    private static final Option<CongestionControl> CONGESTION_CONTROL = Option.choice(
            "cc",
            CongestionControl.class,
            CongestionControl.STATIC,
            "congestion control: a static window, or CUBIC up to that window");

    /** Makes the provider; it holds nothing. */
    public AeronUdp() {
        super(
                "aeron-udp",
                "Aeron over unicast UDP, with its media driver in the process or outside",
                new UdpMedium(),
                DIR,
                THREADING,
                DRIVER_IDLE,
                MTU,
                TERM,
                WINDOW,
                SOCKET_BUFFER,
                CONGESTION_CONTROL,
                ChannelParameters.OPTION,
                LIVENESS,
                CONNECT_TIMEOUT);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return super.guarantees(settings).with(Guarantee.CROSSES_HOSTS);
    }

    @Override
    public boolean sendsDatagrams() {
        return true;
    }

    @Override
    Settings resolve(final Settings given) {
        final Settings settings = ChannelParameters.resolve(
                given,
                Map.of(
                        "cc",
                        CONGESTION_CONTROL,
                        "mtu",
                        MTU,
                        "rcv-wnd",
                        WINDOW,
                        "so-rcvbuf",
                        SOCKET_BUFFER,
                        "term-length",
                        TERM),
                Set.of("alias", "linger", "max-resend", "nak-delay", "pub-wnd", "sparse"));
        return resolveMtu(resolveWindow(resolveDriver(settings, DEFAULT_THREADING)));
    }

    /** Sizes the window for the path, and raises the socket buffers and terms to what the window needs. */
    private static Settings resolveWindow(final Settings settings) {
        final int pathBytes = settings.get(CommonOptions.PATH_BYTES);
        final int wantedBytes = settings.isGiven(WINDOW) || pathBytes == 0
                ? settings.get(WINDOW)
                : Math.max(
                        2 * Math.max(settings.get(MTU), MTU.defaultValue()),
                        Math.min(pathBytes, MAX_DERIVED_WINDOW_BYTES));
        Settings sized = settings;
        if (wantedBytes > WINDOW.defaultValue()) {
            sized = sized.withDefault(
                    SOCKET_BUFFER,
                    EmbeddedDriver.grantedSocketBufferBytes(Math.min(2 * wantedBytes, MAX_BUFFER_BYTES)));
        }
        sized = sized.withDefault(WINDOW, Math.min(wantedBytes, sized.get(SOCKET_BUFFER)));
        sized = sized.withDefault(
                TERM, Math.max(TERM.defaultValue(), BitUtil.findNextPositivePowerOfTwo(2 * sized.get(WINDOW))));
        // Aeron limits the window to half a term.
        return sized.with(WINDOW, Integer.toString(Math.min(sized.get(WINDOW), sized.get(TERM) / 2)));
    }

    /** Derives the MTU from a requested batch size: Aeron's sender batches up to one datagram. */
    private static Settings resolveMtu(final Settings settings) {
        final OptionalInt batchBytes = CommonOptions.requestedBatchBytes(settings);
        if (batchBytes.isEmpty()) {
            return settings;
        }
        final int maxBytes = Math.min(
                LARGEST_MTU, Math.min(settings.get(WINDOW) / 2, settings.get(TERM) / DriverConfig.TERM_TO_MESSAGE));
        final int mtuBytes = Math.min(batchBytes.getAsInt(), maxBytes);
        return settings.withDefault(MTU, mtuBytes - mtuBytes % DriverConfig.FRAME_HEADER_BYTES);
    }

    @Override
    NodeConfig config(final Settings settings) {
        return nodeConfig(
                settings,
                DEFAULT_THREADING,
                settings.get(MTU),
                settings.get(WINDOW),
                settings.get(SOCKET_BUFFER),
                text(settings.get(CONGESTION_CONTROL)));
    }

    /** The values of Aeron's URI parameter {@code cc}. */
    private enum CongestionControl {
        STATIC,
        CUBIC
    }

    /** Unicast UDP: {@code host:port}, or {@code aeron:udp?endpoint=host:port#stream}. */
    private static final class UdpMedium implements Medium {
        private static final String FORMS = "aeron-udp: write host:port or aeron:udp?endpoint=host:port#stream";
        private static final String PREFIX = "aeron:udp?endpoint=";
        private static final int DEFAULT_STREAM = 1001;

        @Override
        public boolean joinsDriverOfListener() {
            return false;
        }

        @Override
        public Target target(final Address address) {
            if (address instanceof HostPort hostPort) {
                return new Target(address, null, hostPort.text(), DEFAULT_STREAM);
            }
            if (address instanceof Channel channel) {
                return new Target(address, null, endpointOf(channel).text(), channel.streamId());
            }
            throw Medium.notOurs(address, FORMS, null);
        }

        @Override
        public String channel(final Target target) {
            return PREFIX + target.endpoint();
        }

        @Override
        public Address listenerAddress(
                final Target target, final String resolvedEndpoint, final Path directory, final int streamId) {
            return target.address() instanceof Channel
                    ? new Channel(PREFIX + resolvedEndpoint, streamId)
                    : HostPort.parse(resolvedEndpoint);
        }

        @Override
        public String wayBack(final Target target) {
            final InetSocketAddress remote = HostPort.parse(target.endpoint()).resolve();
            // Connecting a datagram socket sends nothing; it tells by which of this host's addresses the peer is
            // reached.
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(remote);
                return PREFIX + new HostPort(socket.getLocalAddress().getHostAddress(), 0).text();
            } catch (final IOException | RuntimeException e) {
                throw new TransportException(
                        NextStep.RETRY,
                        "address " + target.address().text() + ": no way leads there from this host (" + e.getMessage()
                                + ")",
                        e);
            }
        }

        @Override
        public String answer(final String sourceIdentity, final int port) {
            return PREFIX + new HostPort(HostPort.parse(sourceIdentity).host(), port).text();
        }

        @Override
        public Address peer(final String sourceIdentity, final int streamId) {
            return HostPort.parse(sourceIdentity);
        }

        private static HostPort endpointOf(final Channel channel) {
            try {
                final ChannelUri uri = ChannelUri.parse(channel.uri());
                final String endpoint = uri.get(CommonContext.ENDPOINT_PARAM_NAME);
                uri.remove(CommonContext.ENDPOINT_PARAM_NAME);
                // What is left must be the bare medium: the sizes are options of the transport, the rest is not
                // offered.
                if (endpoint != null && uri.isUdp() && "aeron:udp".equals(uri.toString())) {
                    return HostPort.parse(endpoint);
                }
            } catch (final IllegalArgumentException e) {
                throw Medium.notOurs(channel, FORMS, e);
            }
            throw Medium.notOurs(channel, FORMS, null);
        }
    }
}
