package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Base class for transports. By default, both threading modes are supported and addresses are host and port. Immutable
 * and thread-safe.
 */
public abstract class BaseTransport implements Transport {
    private final String name;
    private final String description;
    private final List<Option<?>> options;

    /**
     * Creates a transport.
     *
     * @param name the name used in spec strings.
     * @param description a one-line description for the help.
     * @param options the transport-specific options, in display order.
     */
    protected BaseTransport(final String name, final String description, final List<Option<?>> options) {
        this.name = name;
        this.description = description;
        this.options = options;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String description() {
        return description;
    }

    @Override
    public List<Option<?>> options() {
        return options;
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return groupSupport(settings).isSupported()
                ? new ThreadingSupport(Set.of(ThreadingMode.CALLER), Set.of(ThreadingMode.CALLER))
                : ThreadingSupport.BOTH;
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return HostPort.loopback();
    }

    /**
     * Returns the guarantees common to all reliable transports, plus the given ones.
     *
     * @param livenessTimeoutNs the maximum time to detect a dead peer.
     */
    public static Guarantees reliableGuarantees(
            final int maxMessageBytes, final long livenessTimeoutNs, final Guarantee... additionalGuarantees) {
        return Guarantees.connected(
                        maxMessageBytes,
                        livenessTimeoutNs,
                        Guarantee.RELIABLE,
                        Guarantee.ORDERED,
                        Guarantee.KEEPS_BOUNDARIES,
                        Guarantee.CONNECTED,
                        Guarantee.FLOW_CONTROLLED,
                        Guarantee.UNCOMPRESSED)
                .with(additionalGuarantees);
    }

    /** Concatenates option lists in order. */
    @SafeVarargs
    protected static List<Option<?>> concatOptions(final List<Option<?>>... optionLists) {
        final List<Option<?>> allOptions = new ArrayList<>();
        for (final List<Option<?>> optionList : optionLists) {
            allOptions.addAll(optionList);
        }
        return List.copyOf(allOptions);
    }

    /**
     * Returns the threading mode for a transport that supports both modes: caller-driven unless the settings request
     * internal threads.
     */
    protected static ThreadingMode threadingModeOf(final Settings settings) {
        return ThreadingSupport.BOTH.clientMode(settings.get(CommonOptions.THREADING));
    }

    /**
     * Wraps the node in an {@link EventLoopNode} if the settings request internal threads, and otherwise returns it as is.
     *
     * @param node a node whose {@code poll} never blocks.
     */
    protected static Node applyThreadingMode(final Node node, final Settings settings, final NodeContext context) {
        return threadingModeOf(settings) == ThreadingMode.CALLER
                ? node
                : EventLoopNode.start(
                        node, () -> {}, settings.get(CommonOptions.IDLE).newStrategy(), context);
    }
}
