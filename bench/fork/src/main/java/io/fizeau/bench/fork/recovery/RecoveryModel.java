package io.fizeau.bench.fork.recovery;

import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.link.model.RecoveryLatency;
import java.util.Collection;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * The {@linkplain Recovery#timeNs() recovery times} that the timers of Fizeau's own transports predict. The formulas are those of
 * {@link RecoveryLatency}; {@code docs/loss-recovery.md} compares them with measurements. Immutable.
 *
 * <p>They assume default options, no layer, a constant RTT, and the loss of one packet that holds a whole message. Anything
 * else has no prediction.
 *
 * @param transport the row's transport, without the options that the harness adds.
 * @param jvmArguments those of the fork, which can change Aeron's timers.
 * @param intervalNs the time between two messages.
 */
public record RecoveryModel(
        ConfiguredTransport transport,
        Collection<String> jvmArguments,
        TrialImpairment link,
        int messageBytes,
        double intervalNs) {
    private static final double MS = 1e6;

    /** What fits into QUIC's minimum datagram, which is the smallest packet of these transports. */
    private static final int MAX_MESSAGE_BYTES =
            MessageFootprint.MIN_FULL_PACKET_BYTES - MessageFootprint.MAX_HEADER_BYTES;

    /** The bundled plug-in, which a user's plug-in with the same transport name replaces. */
    private static final String BUNDLED_QUIC = "io.fizeau.plugins.quic.QuicTransport";

    /** Streams decide which other messages wait for a loss, but not when it is repaired. */
    private static final Set<String> QUIC_OPTIONS_WITHOUT_EFFECT = Set.of("streams");

    private static final int DUPLICATE_ACKS = 3;
    private static final double RACK_WINDOW_RTTS = 1 / 4.0;
    private static final double GRANULARITY_NS = MS;
    private static final double QUIC_MAX_ACK_DELAY_NS = 25 * MS;
    private static final double SELECTIVE_ACK_DELAY_NS = 0.25 * MS;
    private static final double HEARTBEAT_NS = 100 * MS;
    private static final double NAK_HEARTBEAT_RTTS = 9 / 8.0;
    private static final double GO_BACK_N_MIN_RTO_NS = 10 * MS;
    private static final double FEC_BLOCK_DELAY_NS = MS;
    private static final int FEC_BLOCK_PACKETS = 8;

    /**
     * Returns the latency in nanoseconds that a loss adds, or empty if no model applies.
     *
     * @param packets the result of {@link LossPattern#parsePackets}.
     * @param rttNs the measured round-trip time, which is positive.
     */
    public OptionalDouble timeNs(final LossPattern pattern, final int packets, final double rttNs) {
        if (!hasDefaultTimers() || link.jitterNs() > 0 || messageBytes > MAX_MESSAGE_BYTES || packets != 1) {
            return OptionalDouble.empty();
        }
        // In a sparser stream, a timer can expire before the next packet reveals the gap.
        if (pattern == LossPattern.GAP && intervalNs < rttNs) {
            return gapNs(rttNs);
        }
        return pattern == LossPattern.TAIL ? tailNs(rttNs) : OptionalDouble.empty();
    }

    private boolean hasDefaultTimers() {
        final Transport provider = transport.transport();
        final TransportSpec spec = transport.spec();
        final Set<String> options = spec.transport().options().keySet();
        if (!spec.layers().isEmpty()
                || (provider.wireProtocol() == WireProtocol.AERON
                        && jvmArguments.stream().anyMatch(argument -> argument.startsWith("-Daeron.")))) {
            return false;
        }
        return provider.getClass().getName().equals(BUNDLED_QUIC)
                ? QUIC_OPTIONS_WITHOUT_EFFECT.containsAll(options)
                : !PluginLoader.isPlugin(provider) && options.isEmpty();
    }

    private OptionalDouble gapNs(final double rttNs) {
        final double oneWayNs = rttNs / 2;
        return switch (transport.transport().name()) {
            // Three SACKs (RFC 6675), or one and RACK's reordering window (RFC 8985).
            case "tcp-nio", "tcp-blocking" ->
                OptionalDouble.of(
                        rttNs + Math.min(DUPLICATE_ACKS * intervalNs, Math.max(intervalNs, RACK_WINDOW_RTTS * rttNs)));
            case "quic", "arq-selective" ->
                OptionalDouble.of(RecoveryLatency.sackNs(rttNs, intervalNs, GRANULARITY_NS) - oneWayNs);
            case "aeron-udp", "arq-nak" -> OptionalDouble.of(RecoveryLatency.nakNs(rttNs, intervalNs, 0) - oneWayNs);
            case "arq-go-back-n" -> tailNs(rttNs);
            // A block that fills earlier gets its repair packet earlier.
            case "arq-fec" ->
                (FEC_BLOCK_PACKETS - 1) * intervalNs < FEC_BLOCK_DELAY_NS ? OptionalDouble.empty() : tailNs(rttNs);
            default -> OptionalDouble.empty();
        };
    }

    private OptionalDouble tailNs(final double rttNs) {
        return switch (transport.transport().name()) {
            // With one packet in flight, the tail loss probe of Linux waits as long as the RTO.
            case "tcp-nio", "tcp-blocking" -> OptionalDouble.of(link.tcpRtoNs(rttNs));
            case "quic" ->
                OptionalDouble.of(RecoveryLatency.probeTimeoutNs(rttNs, 0, GRANULARITY_NS, QUIC_MAX_ACK_DELAY_NS));
            case "arq-selective" ->
                OptionalDouble.of(RecoveryLatency.probeTimeoutNs(rttNs, 0, GRANULARITY_NS, SELECTIVE_ACK_DELAY_NS));
            case "aeron-udp" -> OptionalDouble.of(HEARTBEAT_NS + rttNs);
            case "arq-nak" -> OptionalDouble.of(Math.min(HEARTBEAT_NS, NAK_HEARTBEAT_RTTS * rttNs) + rttNs);
            case "arq-go-back-n" ->
                OptionalDouble.of(
                        RecoveryLatency.retransmissionTimeoutNs(rttNs, 0, GRANULARITY_NS, GO_BACK_N_MIN_RTO_NS));
            case "arq-fec" -> OptionalDouble.of(FEC_BLOCK_DELAY_NS);
            default -> OptionalDouble.empty();
        };
    }
}
