package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * An in-process media driver with its own directory. Only one thread at a time may use {@link #invoker()}, and not
 * concurrently with {@link #close()}.
 *
 * @param driver the media driver.
 * @param directory the directory through which clients connect.
 */
record EmbeddedDriver(MediaDriver driver, DriverDirectory directory) implements AutoCloseable {
    /** Holds about 8,000 counters. Aeron's default needs 40 MiB for 65,000, but /dev/shm is often only 64 MiB. */
    private static final int COUNTER_VALUES_BYTES = 1024 * 1024;

    /** An upper bound on the size of the CnC file and the loss report. */
    static final long FIXED_OVERHEAD_BYTES = 13L * 1024 * 1024;

    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A UDP driver dies with its only client, so a short timeout would only fail a node that is idle before it connects. */
    private static final long OWNER_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    /**
     * Launches a driver, which the caller must close.
     *
     * @param requestedDirectory the directory to use, which must be missing or stale, or null for a new one.
     * @param isIpc whether the peers are clients of this driver too.
     * @throws TransportException if there is not enough space, or Aeron rejects the configuration.
     */
    static EmbeddedDriver launch(
            final DriverConfig config,
            final @Nullable Path requestedDirectory,
            final boolean isIpc,
            final NodeContext context) {
        final DriverDirectory ownedDirectory =
                requestedDirectory == null ? DriverDirectories.create() : DriverDirectory.create(requestedDirectory);
        final Path directory = ownedDirectory.path();
        try {
            if (LogBufferSpace.usableBytes(directory) < FIXED_OVERHEAD_BYTES) {
                throw LogBufferSpace.insufficientSpace(directory, FIXED_OVERHEAD_BYTES, null, null);
            }

            return new EmbeddedDriver(
                    ownedDirectory.launch(newContext(config, directory, isIpc, context)), ownedDirectory);
        } catch (final TransportException e) {
            ownedDirectory.close();
            throw e;
        } catch (final RuntimeException e) {
            ownedDirectory.close();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "cannot start Aeron's media driver in " + directory + ": " + e.getMessage(),
                    e);
        }
    }

    /** Returns the invoker of the driver's duty cycle, or null if the driver has its own threads. */
    @Nullable
    AgentInvoker invoker() {
        return driver.sharedAgentInvoker();
    }

    /** Returns for how long the driver and a client may be silent to each other. */
    long clientTimeoutNs() {
        return driver.context().clientLivenessTimeoutNs();
    }

    @Override
    public void close() {
        try {
            driver.close();
        } finally {
            directory.close();
        }
    }

    private static MediaDriver.Context newContext(
            final DriverConfig config, final Path directory, final boolean isIpc, final NodeContext context) {
        // IPC messages do not pass through the driver.
        final ThreadRoleKind networkThreadKind = isIpc ? ThreadRoleKind.HOUSEKEEPING : ThreadRoleKind.DRIVER;
        final long clientTimeoutNs = isIpc ? config.inactivityTimeoutNs() : OWNER_TIMEOUT_NS;
        final IdleMode idleMode = config.idleMode();
        final Function<String, ThreadFactory> threadFactoryForRole =
                name -> context.threads(new ThreadRole(name, networkThreadKind, idleMode == IdleMode.SPIN));
        // An INVOKER driver must have no threads.
        return AeronReleases.newContext(
                        context.threads(new ThreadRole("native-resource-agent", ThreadRoleKind.HOUSEKEEPING, false)))
                .printConfigurationOnStart(false)
                .errorHandler(new DriverErrorHandler(context.errors(), directory, config))
                .threadingMode(config.threadingMode())
                .conductorThreadFactory(
                        context.threads(new ThreadRole("conductor", ThreadRoleKind.HOUSEKEEPING, false)))
                .senderThreadFactory(threadFactoryForRole.apply("sender"))
                .receiverThreadFactory(threadFactoryForRole.apply("receiver"))
                .sharedThreadFactory(threadFactoryForRole.apply("shared"))
                .sharedNetworkThreadFactory(threadFactoryForRole.apply("shared-network"))
                .sharedIdleStrategy(idleMode.newStrategy())
                .sharedNetworkIdleStrategy(idleMode.newStrategy())
                .senderIdleStrategy(idleMode.newStrategy())
                .receiverIdleStrategy(idleMode.newStrategy())
                // The conductor of a DEDICATED driver is not on the message path, so it need not spin.
                .conductorIdleStrategy((idleMode == IdleMode.SPIN ? IdleMode.BACKOFF : idleMode).newStrategy())
                .counterValuesBufferLength(COUNTER_VALUES_BYTES)
                .performStorageChecks(true)
                .lowStorageWarningThreshold(0)
                .termBufferSparseFile(false)
                .mtuLength(config.mtuBytes())
                .ipcMtuLength(config.mtuBytes())
                .publicationTermBufferLength(config.termBytes())
                .ipcTermBufferLength(config.termBytes())
                .initialWindowLength(config.windowBytes())
                .congestControlSupplier(
                        config.statusBytes() == 0 ? null : FrequentStatusControl.supplier(config.statusBytes()))
                .socketRcvbufLength(config.receiveBufferBytes())
                .socketSndbufLength(config.sendBufferBytes())
                .timerIntervalNs(config.timerIntervalNs())
                .imageLivenessTimeoutNs(config.inactivityTimeoutNs())
                .publicationConnectionTimeoutNs(config.inactivityTimeoutNs())
                .clientLivenessTimeoutNs(clientTimeoutNs)
                .publicationUnblockTimeoutNs(2 * clientTimeoutNs)
                .publicationLingerTimeoutNs(Math.min(LINGER_NS, config.inactivityTimeoutNs()));
    }
}
