package io.fizeau.transports.aeron;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.SocketBuffer;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.PathCapacity;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.transports.multicast.MulticastOptions;
import io.fizeau.transports.socket.AeronConnect;
import io.fizeau.transports.socket.Routes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.agrona.BitUtil;

/**
 * Aeron over UDP. Connections use unicast. By default, the embedded media driver runs in invoker mode.
 */
public final class AeronUdp extends AeronTransport {

    /** The limit on a derived window. It bounds the log buffers, whose size is at least six times the window. */
    private static final int MAX_DERIVED_WINDOW_BYTES = 8 << 20;

    private static final int MAX_MTU_BYTES = 65_504;
    private static final int MAX_BUFFER_BYTES = 1 << 28;
    private static final Option<Integer> MTU = StandardOptions.mtu(1408, 64, MAX_MTU_BYTES);
    private static final Option<Integer> WINDOW = Option.bytes(
                    "windowBytes",
                    128 << 10,
                    1 << 10,
                    MAX_BUFFER_BYTES,
                    "receiver window, at most receiveBuffer; unless set explicitly, it is derived from pathBytes")
            .relieving(Relief.WINDOW);
    private static final Option<Integer> STATUS_BYTES = Option.bytes(
            "statusBytes",
            0,
            0,
            MAX_BUFFER_BYTES,
            "bytes after which a receiver sends a status message, 0 for Aeron's quarter of the window; derived if 3/4 of a derived window is below pathBytes");
    private static final int STATUS_MESSAGES_PER_TIGHT_WINDOW = 32;
    private static final double USABLE_WINDOW_FRACTION = 0.75;

    private static final int DEFAULT_BUFFER_BYTES = 200 << 10;
    private static final Option<Integer> RECEIVE_BUFFER = StandardOptions.receiveBuffer(DEFAULT_BUFFER_BYTES);
    private static final Option<Integer> SEND_BUFFER = StandardOptions.sendBuffer(DEFAULT_BUFFER_BYTES);

    private static final Option<AeronCongestionControl> CONGESTION_CONTROL = Option.choice(
            "cc",
            AeronCongestionControl.class,
            AeronCongestionControl.STATIC,
            "congestion control: a static window, or CUBIC up to that window");

    private static final Option<AeronGroupMode> GROUP = Option.choice(
            "group",
            AeronGroupMode.class,
            AeronGroupMode.NONE,
            "group send of the suite fanout: dynamic multi-destination-cast, or IP multicast");
    private static final Option<GroupFlowControl> FLOW_CONTROL = Option.choice(
                    "fc",
                    GroupFlowControl.class,
                    GroupFlowControl.MIN,
                    "with group: the sender follows its slowest or its fastest receiver; max is not reliable")
            .relieving(Relief.SLOW_SUBSCRIBER, GroupFlowControl.MAX);
    private static final Option<Boolean> RELIABLE = Option.flag(
            "reliable",
            true,
            "with fc=max: Aeron's parameter; false makes a receiver skip a gap instead of sending a NAK");

    /** Creates the transport. Called by the service loader. */
    public AeronUdp() {
        super(
                AeronConnect.TRANSPORT,
                "Aeron over UDP, with an embedded or external media driver",
                new UdpMedium(),
                DIR,
                DRIVER_THREADING,
                DRIVER_IDLE,
                MTU,
                TERM_LENGTH,
                WINDOW,
                STATUS_BYTES,
                RECEIVE_BUFFER,
                SEND_BUFFER,
                CONGESTION_CONTROL,
                GROUP,
                FLOW_CONTROL,
                RELIABLE,
                MulticastOptions.INTERFACE,
                MulticastOptions.GROUP_ADDRESS,
                ChannelParameters.OPTION,
                LIVENESS,
                StandardOptions.CONNECT_TIMEOUT);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees guarantees = super.guarantees(settings).with(Guarantee.CROSSES_HOSTS);
        return resolve(settings).get(FLOW_CONTROL) == GroupFlowControl.MAX
                ? guarantees.without(Guarantee.RELIABLE, Guarantee.FLOW_CONTROLLED)
                : guarantees;
    }

    @Override
    public boolean listensOnClient(final Settings settings) {
        return true;
    }

    @Override
    public Availability availability(final Settings settings) {
        final Availability driver = super.availability(settings);
        return driver.isAvailable()
                ? multicast(settings).map(MulticastOptions::availability).orElse(driver)
                : driver;
    }

    @Override
    public GroupSupport groupSupport(final Settings settings) {
        return multicast(settings).map(MulticastOptions::support).orElse(super.groupSupport(settings));
    }

    @Override
    Optional<GroupChannels> groupChannels(final Settings settings) {
        final boolean isMax = settings.get(FLOW_CONTROL) == GroupFlowControl.MAX;
        final boolean sendsNaks = settings.get(RELIABLE);
        if (!sendsNaks && !isMax) {
            throw TransportException.badRequest("option reliable=false needs fc=max");
        }
        if (isMax && settings.get(GROUP) == AeronGroupMode.NONE) {
            throw TransportException.badRequest("option fc needs group=mdc or group=multicast");
        }
        // The sender gives up a silent receiver as soon as a connection would.
        final String flowControl = isMax
                ? "max"
                : "min,t:"
                        + DriverConfig.inactivityTimeoutNs(
                                settings.get(LIVENESS).toNanos()) + "ns";
        return settings.get(GROUP) == AeronGroupMode.MDC
                ? Optional.of(new GroupChannels.DynamicMdc(flowControl, sendsNaks))
                : multicast(settings).map(options -> new GroupChannels.IpMulticast(options, flowControl, sendsNaks));
    }

    private static Optional<MulticastOptions> multicast(final Settings settings) {
        final Optional<MulticastOptions> options =
                MulticastOptions.of(settings, settings.get(GROUP) == AeronGroupMode.MULTICAST);
        if (options.isPresent() && options.get().group().host().matches(".*[02468]")) {
            throw TransportException.badRequest(
                    "option groupAddress=" + options.get().group()
                            + " is not allowed: Aeron needs an odd address, and also uses the next one");
        }
        return options;
    }

    @Override
    public int windowBytes(final Settings settings) {
        return resolve(settings).get(WINDOW);
    }

    @Override
    Settings resolve(final Settings requestedSettings) {
        final Settings settings = ChannelParameters.resolve(
                requestedSettings,
                Map.of(
                        "cc",
                        CONGESTION_CONTROL,
                        "fc",
                        FLOW_CONTROL,
                        "mtu",
                        MTU,
                        "rcv-wnd",
                        WINDOW,
                        "so-rcvbuf",
                        RECEIVE_BUFFER,
                        "so-sndbuf",
                        SEND_BUFFER,
                        "term-length",
                        TERM_LENGTH),
                Set.of("alias", "linger", "max-resend", "nak-delay", "pub-wnd", "sparse"));
        rejectIgnoredParameters(settings);
        final Settings sized = resolveWindow(resolveDriver(settings, ThreadingMode.INVOKER));
        return resolveMtu(settings.isExplicit(WINDOW) ? sized : resolveStatusBytes(sized));
    }

    /** See {@code RetransmitHandler} and {@code DriverConductor.resolveDelayGenerator} in Aeron. */
    private static void rejectIgnoredParameters(final Settings settings) {
        final String parameters = settings.get(ChannelParameters.OPTION);
        final boolean isGroup = settings.get(GROUP) != AeronGroupMode.NONE;
        if (!isGroup && ChannelParameters.value(parameters, "max-resend").isPresent()) {
            throw TransportException.badRequest("channel parameter max-resend needs group=mdc or group=multicast,"
                    + " because Aeron's unicast sender always handles one NAK at a time: remove it");
        }
        if (isGroup && ChannelParameters.value(parameters, "nak-delay").isPresent()) {
            throw TransportException.badRequest("channel parameter nak-delay cannot be combined with group,"
                    + " whose receivers use a random delay: limit that with the system property "
                    + Configuration.NAK_MULTICAST_MAX_BACKOFF_PROP_NAME);
        }
    }

    /** A receiver reports its position after each quarter of the window. A tight window cannot spare that quarter. */
    private static Settings resolveStatusBytes(final Settings settings) {
        final int windowBytes = settings.get(WINDOW);
        final boolean isTight = USABLE_WINDOW_FRACTION * windowBytes < settings.get(CommonOptions.PATH_BYTES);
        return isTight && settings.get(DIR).equals(DIR.defaultValue())
                ? settings.withDefault(STATUS_BYTES, windowBytes / STATUS_MESSAGES_PER_TIGHT_WINDOW)
                : settings;
    }

    /**
     * Derives the window from {@code pathBytes}, and enlarges the socket buffers and the term length to fit the window.
     */
    private static Settings resolveWindow(final Settings settings) {
        final int pathBytes = PathCapacity.of(settings)
                .map(path -> (int) Math.min(path.fixedWindowBytes(), MAX_DERIVED_WINDOW_BYTES))
                .orElse(0);
        final int targetBytes = settings.isExplicit(WINDOW) || pathBytes == 0
                ? settings.get(WINDOW)
                : Math.max(2 * Math.max(settings.get(MTU), MTU.defaultValue()), pathBytes);
        Settings sizedSettings = settings;
        if (targetBytes > WINDOW.defaultValue()) {
            sizedSettings = sizedSettings.withDefault(RECEIVE_BUFFER, Math.min(2 * targetBytes, MAX_BUFFER_BYTES));
        }
        sizedSettings = resolveBuffer(sizedSettings, RECEIVE_BUFFER, SocketBuffer.RECEIVE);
        sizedSettings = sizedSettings.withDefault(SEND_BUFFER, sizedSettings.get(RECEIVE_BUFFER));
        sizedSettings = resolveBuffer(sizedSettings, SEND_BUFFER, SocketBuffer.SEND);
        final int requestedBytes = sizedSettings.get(RECEIVE_BUFFER);
        final int grantedBytes = SocketBuffer.RECEIVE.grantedBytes(requestedBytes);
        if (settings.isExplicit(WINDOW) && grantedBytes < Math.min(targetBytes, requestedBytes)) {
            throw TransportException.badRequest(
                    "option windowBytes=" + targetBytes + " is not allowed: this host grants a receive buffer of "
                            + grantedBytes + " bytes; lower it, or " + SocketBuffer.remedy(requestedBytes));
        }
        sizedSettings = sizedSettings.withDefault(WINDOW, Math.min(targetBytes, grantedBytes));
        sizedSettings = sizedSettings.withDefault(
                TERM_LENGTH,
                Math.max(
                        TERM_LENGTH.defaultValue(), BitUtil.findNextPositivePowerOfTwo(2 * sizedSettings.get(WINDOW))));
        // Aeron limits the window to half a term.
        return sizedSettings.with(
                WINDOW, Integer.toString(Math.min(sizedSettings.get(WINDOW), sizedSettings.get(TERM_LENGTH) / 2)));
    }

    /** Replaces a buffer size of 0 with the system default, because the window is validated against it. */
    private static Settings resolveBuffer(
            final Settings settings, final Option<Integer> option, final SocketBuffer buffer) {
        return settings.get(option) == 0 ? settings.with(option, Integer.toString(buffer.grantedBytes(0))) : settings;
    }

    /** Derives the MTU from a requested batch size: Aeron's sender batches up to one datagram. */
    private static Settings resolveMtu(final Settings settings) {
        final OptionalInt batchBytes = CommonOptions.requestedBatchBytes(settings);
        if (batchBytes.isEmpty()) {
            return settings;
        }
        final int maxBytes = Math.min(
                MAX_MTU_BYTES,
                Math.min(settings.get(WINDOW) / 2, settings.get(TERM_LENGTH) / DriverConfig.TERM_TO_MESSAGE_RATIO));
        final int mtuBytes = Math.min(batchBytes.getAsInt(), maxBytes);
        return settings.withDefault(MTU, mtuBytes - mtuBytes % DriverConfig.FRAME_HEADER_BYTES);
    }

    @Override
    int defaultTermBytes() {
        return Configuration.TERM_BUFFER_LENGTH_DEFAULT;
    }

    @Override
    AeronNodeConfig config(final Settings settings) {
        return nodeConfig(
                settings,
                ThreadingMode.INVOKER,
                settings.get(MTU),
                settings.get(WINDOW),
                settings.get(STATUS_BYTES),
                SocketBuffer.RECEIVE.grantedBytes(settings.get(RECEIVE_BUFFER)),
                SocketBuffer.SEND.grantedBytes(settings.get(SEND_BUFFER)),
                toOptionValue(settings.get(CONGESTION_CONTROL)));
    }

    private enum AeronGroupMode {
        NONE,
        MDC,
        MULTICAST
    }

    /** The values of Aeron's URI parameter {@code fc}. */
    private enum GroupFlowControl {
        MIN,
        MAX
    }

    /** The values of Aeron's URI parameter {@code cc}. */
    private enum AeronCongestionControl {
        STATIC,
        CUBIC
    }

    /** The unicast UDP medium. Addresses are {@code host:port} or {@code aeron:udp?endpoint=host:port#stream}. */
    private static final class UdpMedium implements AeronMedium {
        private static final String ADDRESS_FORMS = "aeron-udp: write host:port or aeron:udp?endpoint=host:port#stream";
        private static final String CHANNEL_PREFIX = "aeron:udp?endpoint=";
        private static final int DEFAULT_STREAM_ID = 1001;

        @Override
        public boolean sharesServerDriver() {
            return false;
        }

        @Override
        public AeronTarget parseAddress(final Address address) {
            if (address instanceof HostPort hostPort) {
                return new AeronTarget(address, null, hostPort.text(), DEFAULT_STREAM_ID);
            }
            if (address instanceof Channel channel) {
                return new AeronTarget(address, null, endpointOf(channel).text(), channel.streamId());
            }
            throw AeronMedium.unsupportedAddress(address, ADDRESS_FORMS, null);
        }

        @Override
        public String channel(final AeronTarget target) {
            return CHANNEL_PREFIX + target.endpoint();
        }

        @Override
        public Address listenerAddress(
                final AeronTarget target, final String resolvedEndpoint, final Path directory, final int streamId) {
            return target.address() instanceof Channel
                    ? new Channel(CHANNEL_PREFIX + resolvedEndpoint, streamId)
                    : HostPort.parse(resolvedEndpoint);
        }

        @Override
        public String responseSubscriptionChannel(final AeronTarget target) {
            return CHANNEL_PREFIX
                    + new HostPort(
                                    Routes.sourceAddress(HostPort.parse(target.endpoint()))
                                            .getHostAddress(),
                                    0)
                            .text();
        }

        @Override
        public String responsePublicationChannel(final String sourceIdentity, final int port) {
            return CHANNEL_PREFIX + new HostPort(HostPort.parse(sourceIdentity).host(), port).text();
        }

        @Override
        public Address peerAddress(final String sourceIdentity, final int streamId) {
            return HostPort.parse(sourceIdentity);
        }

        private static HostPort endpointOf(final Channel channel) {
            try {
                final ChannelUri uri = ChannelUri.parse(channel.uri());
                final String endpoint = uri.get(CommonContext.ENDPOINT_PARAM_NAME);
                uri.remove(CommonContext.ENDPOINT_PARAM_NAME);
                // No other parameters are allowed in an address. They are set through the transport's options.
                if (endpoint != null && uri.isUdp() && "aeron:udp".equals(uri.toString())) {
                    return HostPort.parse(endpoint);
                }
            } catch (final IllegalArgumentException e) {
                throw AeronMedium.unsupportedAddress(channel, ADDRESS_FORMS, e);
            }
            throw AeronMedium.unsupportedAddress(channel, ADDRESS_FORMS, null);
        }
    }
}
