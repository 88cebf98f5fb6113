package io.fizeau.transports.datagram.node;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.multicast.MulticastOptions;
import java.util.List;
import java.util.Optional;

/**
 * Base class of UDP transports; a subclass supplies the reliability protocol. A single thread serves all connections of
 * a node: either the caller's thread or an internal one. With {@code threading=internal}, another thread may send.
 *
 * <p>Each client connection has its own socket. Accepted connections share the listener's socket, which therefore stays
 * open until both the listener and all of its connections have closed.
 */
public abstract class DatagramTransport extends BaseTransport {
    /**
     * Creates a transport.
     *
     * @param name the name in spec strings.
     * @param description a one-line description.
     * @param protocolOptions the protocol-specific options, which are listed first.
     */
    protected DatagramTransport(final String name, final String description, final Option<?>... protocolOptions) {
        super(name, description, List.of(protocolOptions));
    }

    /** Returns the factory of the reliability protocol for the given settings. */
    protected abstract ReliabilityProtocolFactory protocolFactory(Settings settings);

    /**
     * Returns whether every accepted message is delivered exactly once and in order, with flow control. If not, a
     * message must fit in one datagram. The default is true.
     */
    protected boolean isReliable() {
        return true;
    }

    /** Returns whether the transport has a {@code windowDatagrams} option. The default is {@link #isReliable()}. */
    public boolean isWindowed() {
        return isReliable();
    }

    /** Returns whether the sender adapts its rate to the path. The default is false: it sends a whole window. */
    protected boolean hasCongestionControl(final Settings settings) {
        return false;
    }

    /** Returns the options of a group send, which bypasses the reliability protocol. The default is none. */
    protected Optional<MulticastOptions> multicast(final Settings settings) {
        return Optional.empty();
    }

    @Override
    public final GroupSupport groupSupport(final Settings settings) {
        return multicast(settings).map(MulticastOptions::support).orElse(GroupSupport.NONE);
    }

    @Override
    public final Availability availability(final Settings settings) {
        return multicast(settings).map(MulticastOptions::availability).orElse(Availability.available());
    }

    @Override
    public final List<Option<?>> options() {
        return DatagramOptions.all(super.options(), isReliable(), isWindowed());
    }

    @Override
    public final Guarantees guarantees(final Settings settings) {
        final SessionSettings sessionSettings = readOptions(settings).session();
        Guarantees guarantees = Guarantees.connected(
                sessionSettings.maxMessageBytes(),
                sessionSettings.idleTimeoutNs(),
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.UNCOMPRESSED,
                Guarantee.CONNECTED,
                Guarantee.DUPLEX,
                Guarantee.CROSSES_PROCESSES,
                Guarantee.CROSSES_HOSTS);
        if (isReliable()) {
            guarantees = guarantees.with(Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.FLOW_CONTROLLED);
        }
        if (threadingModeOf(settings) == ThreadingMode.INTERNAL) {
            guarantees = guarantees.with(IoModel.POLLED_CONCURRENT);
        }
        return guarantees;
    }

    @Override
    public final WireProtocol wireProtocol() {
        return WireProtocol.UDP;
    }

    @Override
    public final EffectiveSettings effectiveSettings(final Settings settings) {
        final boolean isBatching = isReliable() && CommonOptions.batchBytes(settings) > 0;
        final Settings withMtu = isBatching ? DatagramOptions.adjustForBatchSize(settings, isWindowed()) : settings;
        return new EffectiveSettings(
                isWindowed() ? DatagramOptions.adjustForPath(withMtu, hasCongestionControl(settings)) : withMtu,
                isBatching ? withMtu.get(DatagramOptions.MTU) : 0);
    }

    @Override
    public final int windowBytes(final Settings settings) {
        final Settings options = effectiveSettings(settings).options();
        final int datagrams = maxDatagramsInFlight(options);
        return isReliable() ? datagrams * options.get(DatagramOptions.MTU) : 0;
    }

    /** Returns the smallest of the fixed windows in the given effective settings. */
    protected int maxDatagramsInFlight(final Settings settings) {
        return isWindowed() ? settings.get(DatagramOptions.WINDOW) : 1;
    }

    @Override
    public final Node open(final Settings settings, final NodeContext context) {
        final ThreadingMode threadingMode = threadingModeOf(settings);
        final DatagramNode node =
                new DatagramNode(name(), readOptions(settings), multicast(settings), threadingMode, context);
        return applyThreadingMode(node, settings, context);
    }

    private DatagramOptions readOptions(final Settings settings) {
        final Settings effectiveOptions = effectiveSettings(settings).options();
        return DatagramOptions.of(effectiveOptions, protocolFactory(effectiveOptions), isWindowed());
    }
}
