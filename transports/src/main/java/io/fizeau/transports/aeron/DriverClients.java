package io.fizeau.transports.aeron;

import io.aeron.CommonContext;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * The media driver clients of a node. A UDP node has one client, for an embedded or external driver. An IPC node has
 * one client for its own driver once it listens, and one for the driver of each server that it connects to. The node's
 * own driver is called the primary driver. Used by the polling thread only.
 */
final class DriverClients {
    private static final long THREADED_DRIVER_PARK_NS = TimeUnit.MILLISECONDS.toNanos(3);

    private final AeronMedium medium;
    private final AeronNodeConfig config;
    private final NodeContext context;
    private final List<DriverClient> clients = new ArrayList<>();
    private @Nullable DriverClient primary;
    private @Nullable AgentInvoker driverInvoker;

    DriverClients(final AeronMedium medium, final AeronNodeConfig config, final NodeContext context) {
        this.medium = medium;
        this.config = config;
        this.context = context;
    }

    /** Launches or connects to the primary driver. An IPC node launches its embedded driver later, when it listens. */
    void openPrimary() {
        final Path externalDirectory = config.externalDirectory();
        if (externalDirectory != null) {
            primary = connectExternal(externalDirectory);
        } else if (!medium.sharesServerDriver()) {
            primary = launchEmbedded(null);
        }
    }

    /** Returns the invoker of the embedded driver, or null if there is no such driver or it has its own threads. */
    @Nullable
    AgentInvoker driverInvoker() {
        return driverInvoker;
    }

    /**
     * Returns the client to listen with. If the address names a driver directory, the client is connected to that
     * driver; otherwise it is connected to the primary driver, which is launched on demand.
     */
    DriverClient forServer(final AeronTarget target) {
        final Path requestedDirectory = target.directory();
        if (requestedDirectory == null || (primary != null && requestedDirectory.equals(primary.directory))) {
            if (primary == null) {
                primary = launchEmbedded(null);
            }
            return primary;
        }
        if (isRunning(requestedDirectory)) {
            final DriverClient client = findConnected(requestedDirectory);
            return client == null ? connectExternal(requestedDirectory) : client;
        }
        if (primary != null && primary.isEmbedded()) {
            throw TransportException.badRequest("address " + target.address().text() + ": no media driver runs in "
                    + requestedDirectory + ", and this node already runs one in " + primary.directory);
        }
        // The previous driver in this directory has terminated. Peers know the address, so reuse the directory.
        final DriverClient newClient = launchEmbedded(requestedDirectory);
        primary = newClient;
        return newClient;
    }

    /** Returns the client for connecting to a target, or null if the target's driver is not running. */
    @Nullable
    DriverClient forClient(final AeronTarget target) {
        final Path requestedDirectory = target.directory();
        if (requestedDirectory == null) {
            return primary;
        }
        final DriverClient client = findConnected(requestedDirectory);
        return client != null || !isRunning(requestedDirectory) ? client : connectExternal(requestedDirectory);
    }

    /** Returns whether the primary driver has terminated or has timed this node out. */
    boolean isPrimaryLost() {
        return primary != null && primary.isClosed();
    }

    /** Replaces the lost primary driver. If this method throws, the caller may retry it. */
    void replacePrimary() {
        final DriverClient lostClient = primary;
        if (lostClient != null) {
            primary = null;
            driverInvoker = null;
            clients.remove(lostClient);
            lostClient.close();
        }
        openPrimary();
    }

    int invokeConductors() {
        int workCount = 0;
        for (int i = 0; i < clients.size(); i++) {
            workCount += clients.get(i).invokeConductor();
        }
        return workCount;
    }

    /** Lets the embedded driver send pending data while the node closes, and returns the work count. */
    int flushDriver() {
        final AgentInvoker invoker = driverInvoker;
        if (invoker != null) {
            return invoker.invoke();
        }
        if (primary != null && primary.isEmbedded() && !medium.sharesServerDriver()) {
            LockSupport.parkNanos(THREADED_DRIVER_PARK_NS);
        }
        return 0;
    }

    /** Removes the closed clients other than the primary one. */
    void removeClosed() {
        for (int i = clients.size() - 1; i >= 0; i--) {
            final DriverClient client = clients.get(i);
            if (client.isClosed() && client != primary) {
                clients.remove(i);
                client.close();
            }
        }
    }

    void close() {
        driverInvoker = null;
        for (int i = clients.size() - 1; i >= 0; i--) {
            try {
                clients.get(i).close();
            } catch (final RuntimeException e) {
                context.errors().onError(e);
            }
        }
        clients.clear();
    }

    private @Nullable DriverClient findConnected(final Path directory) {
        for (final DriverClient client : clients) {
            if (client.directory.equals(directory) && !client.isClosed()) {
                return client;
            }
        }
        return null;
    }

    private DriverClient connectExternal(final Path directory) {
        final DriverClient client = DriverClient.connectExternal(directory, config.driver(), context);
        clients.add(client);
        return client;
    }

    private DriverClient launchEmbedded(final @Nullable Path directory) {
        final DriverClient client = DriverClient.connectEmbedded(
                EmbeddedDriver.launch(config.driver(), directory, medium.sharesServerDriver(), context),
                config.driver(),
                context);
        clients.add(client);
        driverInvoker = client.driverInvoker;
        return client;
    }

    private boolean isRunning(final Path directory) {
        try {
            return CommonContext.isDriverActive(
                    directory.toFile(),
                    TimeUnit.NANOSECONDS.toMillis(config.driver().inactivityTimeoutNs()),
                    message -> {});
        } catch (final RuntimeException e) {
            // The CnC file has an incompatible version, or its driver died during startup.
            return false;
        }
    }
}
