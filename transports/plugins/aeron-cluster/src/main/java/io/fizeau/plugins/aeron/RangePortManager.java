package io.fizeau.plugins.aeron;

import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.cluster.ClusterContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Selects a driver's wildcard ports from a range. Unlike Aeron's own manager, it skips the ports of other processes, and those
 * that a node binds only later. Used by the driver's conductor.
 */
final class RangePortManager implements PortManager {
    private final PortRange range;
    private final ClusterContext context;
    private final Set<Integer> selectedPorts = ConcurrentHashMap.newKeySet();

    RangePortManager(final PortRange range, final ClusterContext context) {
        this.range = range;
        this.context = context;
    }

    @Override
    public InetSocketAddress getManagedPort(final UdpChannel channel, final InetSocketAddress bindAddress) {
        if (bindAddress.getPort() != 0) {
            return bindAddress;
        }
        try {
            return range.bind(port -> {
                if (selectedPorts.contains(port) || belongsToNode(port)) {
                    throw new BindException("the cluster uses the port " + port);
                }
                final InetSocketAddress address = new InetSocketAddress(bindAddress.getAddress(), port);
                PortRange.requireFree(address);
                selectedPorts.add(port);
                return address;
            });
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void freeManagedPort(final InetSocketAddress bindAddress) {
        selectedPorts.remove(bindAddress.getPort());
    }

    private boolean belongsToNode(final int port) {
        return context.addresses().subList(0, context.config().nodeCount()).stream()
                .anyMatch(node -> port >= node.port() && port < node.port() + ClusterEndpoint.values().length);
    }
}
