package io.fizeau.plugins.quic;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.PathCapacity;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.plugins.loop.IoType;
import io.fizeau.plugins.loop.LoopTransport;
import io.fizeau.plugins.loop.NativeLibrary;
import io.fizeau.transports.keys.KeyDirectory;
import io.fizeau.transports.tls.engine.NamedGroup;
import io.netty.handler.codec.quic.Quic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Length-prefixed messages over QUIC (RFC 9000). One stream delivers them in order. With several streams, consecutive
 * messages take different streams, so a lost packet delays only the later messages of its own stream. The ordered mode is one stream. Stateless.
 */
public final class QuicTransport extends LoopTransport {
    private static final Option<Integer> STREAMS = Option.integer(
            "streams",
            1,
            1,
            128,
            "the number of independent streams for messages or batches; ordered=true uses only one; must match the peer");
    private static final Option<Duration> LIVENESS =
            StandardOptions.liveness(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofHours(1));

    private static final int MAX_WINDOW_BYTES = 16 << 20; // the library's limit for a stream
    private static final Option<Integer> WINDOW = Option.bytes(
                    "windowBytes",
                    2 << 20,
                    64 << 10,
                    MAX_WINDOW_BYTES,
                    "initial flow control window of a connection, which the library can enlarge; unless set explicitly, it grows with pathBytes")
            .relieving(Relief.WINDOW);
    private static final int MIN_DERIVED_STREAM_WINDOW_BYTES = 64 << 10;
    private static final Option<Integer> STREAM_WINDOW = Option.bytes(
                    "streamWindowBytes",
                    0,
                    0,
                    MAX_WINDOW_BYTES,
                    "initial flow control window of each stream, 0 for an equal share of windowBytes")
            .relieving(Relief.WINDOW);
    private static final Option<Integer> RECEIVE_BUFFER = StandardOptions.receiveBuffer(2 << 20);
    private static final Option<Integer> SEND_BUFFER = StandardOptions.sendBuffer(2 << 20);
    private static final Option<QuicCongestionControl> CONGESTION_CONTROL = Option.choice(
            "cc", QuicCongestionControl.class, QuicCongestionControl.CUBIC, "congestion control, without pacing");
    private static final Option<Boolean> GSO = Option.flag(
                    "gso", false, "UDP generic segmentation offload: several datagrams per system call; needs io=epoll")
            .relieving(Relief.SYSTEM_CALLS, true);

    /** Creates the transport. Called by the service loader. */
    public QuicTransport() {}

    @Override
    public String name() {
        return "quic";
    }

    @Override
    public String description() {
        return "QUIC over Netty and quiche: one ordered stream, or independent ones with streams=N";
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(List.of(STREAMS, StandardOptions.ORDERED));
        options.addAll(super.options());
        options.addAll(List.of(
                WINDOW,
                STREAM_WINDOW,
                RECEIVE_BUFFER,
                SEND_BUFFER,
                CONGESTION_CONTROL,
                GSO,
                LIVENESS,
                KeyDirectory.KEYS,
                NamedGroup.OPTION));
        return List.copyOf(options);
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.UDP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees common = super.guarantees(settings);
        final Set<Guarantee> guarantees = EnumSet.of(Guarantee.DUPLEX, Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED);
        for (final Guarantee guarantee : Guarantee.values()) {
            if (common.has(guarantee) && (guarantee != Guarantee.ORDERED || streamCount(settings) == 1)) {
                guarantees.add(guarantee);
            }
        }
        return Guarantees.connected(
                        common.maxMessageBytes(),
                        settings.get(LIVENESS).toNanos(),
                        guarantees.toArray(Guarantee[]::new))
                .with(common.ioModel());
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return new ThreadingSupport(Set.of(ThreadingMode.CALLER), Set.of(ThreadingMode.CALLER));
    }

    @Override
    public Availability availability(final Settings settings) {
        for (final Availability part : List.of(
                NativeLibrary.availability(
                        "Netty's native QUIC library",
                        Quic.unavailabilityCause(),
                        "it needs macOS or Linux with glibc, on x86-64 or ARM64"),
                super.availability(settings))) {
            if (!part.isAvailable()) {
                return part;
            }
        }
        if (settings.get(GSO) && loopSettings(settings).io() != IoType.EPOLL) {
            return Availability.unavailable("gso=true needs io=epoll");
        }
        return KeyDirectory.availability(settings);
    }

    @Override
    protected Settings resolve(final Settings settings) {
        return settings.with(STREAMS, Integer.toString(streamCount(settings))).withDefault(WINDOW, (int) Math.max(
                WINDOW.defaultValue(),
                Math.min(
                        MAX_WINDOW_BYTES,
                        PathCapacity.of(settings)
                                .map(PathCapacity::receiveWindowBytes)
                                .orElse(0L))));
    }

    @Override
    public int windowBytes(final Settings settings) {
        return (int)
                Math.min(resolve(settings).get(WINDOW), (long) streamCount(settings) * streamWindowBytes(settings));
    }

    private static int streamCount(final Settings settings) {
        return settings.get(StandardOptions.ORDERED) ? 1 : settings.get(STREAMS);
    }

    /** A paused receiver buffers up to the sum of the stream windows, whatever the connection's window is. */
    private int streamWindowBytes(final Settings settings) {
        return settings.get(STREAM_WINDOW) > 0
                ? settings.get(STREAM_WINDOW)
                : Math.max(MIN_DERIVED_STREAM_WINDOW_BYTES, resolve(settings).get(WINDOW) / streamCount(settings));
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return new QuicNode(
                loopSettings(settings),
                new QuicSettings(
                        streamCount(settings),
                        resolve(settings).get(WINDOW),
                        streamWindowBytes(settings),
                        settings.get(RECEIVE_BUFFER),
                        settings.get(SEND_BUFFER),
                        settings.get(CONGESTION_CONTROL).name(),
                        settings.get(GSO),
                        settings.get(LIVENESS),
                        settings.get(NamedGroup.OPTION)),
                KeyDirectory.openOrCreate(settings),
                context);
    }

    /** Omits the library's BBR, which controls its rate by pacing: Netty ignores the send times that quiche gives its packets. */
    private enum QuicCongestionControl {
        RENO,
        CUBIC
    }
}
