package io.fizeau.transports.datagram.node;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.PathCapacity;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Options of the datagram transports, read once when a node opens. Immutable and thread-safe.
 *
 * @param session the settings of the session layer.
 * @param receiveBufferBytes the requested {@code SO_RCVBUF}, or 0 for the system default.
 * @param sendBufferBytes the requested {@code SO_SNDBUF}, or 0 for the system default.
 */
record DatagramOptions(SessionSettings session, int receiveBufferBytes, int sendBufferBytes) {
    private static final int MAX_MTU_BYTES = 65_507;
    private static final int MIN_DERIVED_WINDOW = 4;
    private static final int MIN_WINDOW = 2;
    private static final int MAX_WINDOW = 16_384;

    /** The maximum message length, for protocols that fragment. */
    static final Option<Integer> MAX_MESSAGE = StandardOptions.maxMessage(64 << 10, 1, 1 << 20);

    /** The maximum datagram length. */
    static final Option<Integer> MTU = StandardOptions.mtu(1472, 256, MAX_MTU_BYTES);

    /** The window size, for protocols with more than one datagram in flight. */
    static final Option<Integer> WINDOW = Option.integer(
                    "windowDatagrams",
                    128,
                    MIN_WINDOW,
                    MAX_WINDOW,
                    "send and receive window in datagrams; must match the peer; unless set explicitly, it is derived from pathBytes")
            .relieving(Relief.WINDOW);

    /** The idle timeout that detects a dead peer. */
    static final Option<Duration> LIVENESS =
            StandardOptions.liveness(Duration.ofSeconds(5), Duration.ofMillis(500), Duration.ofHours(1));

    static final Option<Integer> RECEIVE_BUFFER = StandardOptions.receiveBuffer(2 << 20);

    static final Option<Integer> SEND_BUFFER = StandardOptions.sendBuffer(2 << 20);

    /** The receive window in datagrams for protocols without a window option. */
    private static final int FIXED_WINDOW = 32;

    static List<Option<?>> all(
            final List<Option<?>> protocolOptions, final boolean supportsFragmentation, final boolean isWindowed) {
        final List<Option<?>> options = new ArrayList<>(protocolOptions);
        if (supportsFragmentation) {
            options.add(MAX_MESSAGE);
        }
        options.add(MTU);
        if (isWindowed) {
            options.add(WINDOW);
        }
        options.addAll(List.of(StandardOptions.CONNECT_TIMEOUT, LIVENESS, RECEIVE_BUFFER, SEND_BUFFER));
        return List.copyOf(options);
    }

    /**
     * Derives the MTU from the requested batch size, unless the MTU is set explicitly. Larger datagrams get a smaller
     * window, because a full window must fit in the socket buffer.
     */
    static Settings adjustForBatchSize(final Settings settings, final boolean isWindowed) {
        final OptionalInt batchBytes = CommonOptions.requestedBatchBytes(settings);
        if (batchBytes.isEmpty() || settings.isExplicit(MTU)) {
            return settings;
        }
        final int mtuBytes = Math.min(batchBytes.getAsInt(), MAX_MTU_BYTES);
        final int window = WINDOW.defaultValue() * MTU.defaultValue() / Math.max(mtuBytes, MTU.defaultValue());
        final Settings adjustedSettings = settings.withDefault(MTU, mtuBytes);
        return isWindowed && settings.get(CommonOptions.PATH_BYTES) == 0
                ? adjustedSettings.withDefault(WINDOW, Math.max(MIN_DERIVED_WINDOW, window))
                : adjustedSettings;
    }

    /**
     * Derives the window from the path, unless it is set explicitly. A sender without congestion control must not overflow the
     * link's queue, so its window can also shrink, but only if batching fills its datagrams.
     */
    static Settings adjustForPath(final Settings settings, final boolean hasCongestionControl) {
        final long bytes = PathCapacity.of(settings)
                .map(hasCongestionControl ? PathCapacity::receiveWindowBytes : PathCapacity::fixedWindowBytes)
                .orElse(0L);
        final int minWindow =
                hasCongestionControl || CommonOptions.batchBytes(settings) == 0 ? WINDOW.defaultValue() : MIN_WINDOW;
        return bytes == 0
                ? settings
                : settings.withDefault(WINDOW, (int)
                        Math.max(minWindow, Math.min(MAX_WINDOW, bytes / settings.get(MTU))));
    }

    static DatagramOptions of(
            final Settings settings, final ReliabilityProtocolFactory protocolFactory, final boolean isWindowed) {
        final int mtu = settings.get(MTU);
        return new DatagramOptions(
                new SessionSettings(
                        protocolFactory,
                        protocolFactory.supportsFragmentation()
                                ? settings.get(MAX_MESSAGE)
                                : mtu - protocolFactory.overheadBytes(),
                        mtu,
                        isWindowed ? settings.get(WINDOW) : FIXED_WINDOW,
                        settings.get(CommonOptions.SENDS) == SendMode.BATCHED,
                        true,
                        settings.get(StandardOptions.CONNECT_TIMEOUT).toNanos(),
                        settings.get(LIVENESS).toNanos()),
                settings.get(RECEIVE_BUFFER),
                settings.get(SEND_BUFFER));
    }

    void applyTo(final DatagramChannel channel) throws IOException {
        channel.configureBlocking(false);
        if (receiveBufferBytes > 0) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBufferBytes);
        }
        if (sendBufferBytes > 0) {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, sendBufferBytes);
        }
    }
}
