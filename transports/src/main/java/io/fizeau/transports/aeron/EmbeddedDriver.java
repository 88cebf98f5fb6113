package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;
import io.fizeau.core.error.NextStep;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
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
    private static final long FIXED_BYTES = 13L * 1024 * 1024;

    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * Launches a driver, which the caller must close.
     *
     * @param requested the directory to use, which must be missing or stale, or null for a new one.
     * @param networkThreads the kind of the threads that run the sender and the receiver.
     * @throws TransportException if there is not enough space, or Aeron rejects the configuration.
     */
    static EmbeddedDriver launch(
            final DriverConfig config,
            final @Nullable Path requested,
            final ThreadRoleKind networkThreads,
            final NodeContext context) {
        final DriverDirectory ownedDirectory =
                requested == null ? DriverDirectories.create() : DriverDirectory.create(requested);
        final Path directory = ownedDirectory.path();
        try {
            if (LogBufferSpace.usableBytes(directory) < FIXED_BYTES) {
                throw LogBufferSpace.insufficientSpace(directory, FIXED_BYTES, null, null);
            }
            checkSocketBuffer(config.socketBufferBytes());
            return new EmbeddedDriver(
                    ownedDirectory.launch(newContext(config, directory, networkThreads, context)), ownedDirectory);
        } catch (final TransportException e) {
            ownedDirectory.close();
            throw e;
        } catch (final RuntimeException e) {
            ownedDirectory.close();
            throw new TransportException(
                    NextStep.FAIL_RUN, "cannot start Aeron's media driver in " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Returns the invoker of the driver's duty cycle, or null if the driver has its own threads. */
    @Nullable
    AgentInvoker invoker() {
        return driver.sharedAgentInvoker();
    }

    @Override
    public void close() {
        try {
            driver.close();
        } finally {
            directory.close();
        }
    }

    /** Fails early, because Aeron would only warn about a smaller buffer and later reject the window. */
    private static void checkSocketBuffer(final int requestedBytes) {
        final int grantedBytes = grantedSocketBufferBytes(requestedBytes);
        if (grantedBytes < requestedBytes) {
            throw TransportException.badRequest("option socketBuffer=" + requestedBytes
                    + " is not allowed: this host grants " + grantedBytes
                    + " bytes; lower socketBuffer and windowBytes, or raise net.core.rmem_max and net.core.wmem_max");
        }
    }

    /** Returns how much of a requested socket buffer size the kernel grants in both directions. */
    static int grantedSocketBufferBytes(final int requestedBytes) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, requestedBytes);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, requestedBytes);
            return Math.min(
                    channel.getOption(StandardSocketOptions.SO_RCVBUF),
                    channel.getOption(StandardSocketOptions.SO_SNDBUF));
        } catch (final IOException e) {
            throw new TransportException(NextStep.FAIL_RUN, "cannot open a datagram socket: " + e.getMessage(), e);
        }
    }

    private static MediaDriver.Context newContext(
            final DriverConfig config,
            final Path directory,
            final ThreadRoleKind networkThreads,
            final NodeContext context) {
        final IdleMode idle = config.idle();
        final Function<String, ThreadFactory> threads =
                name -> context.threads(new ThreadRole(name, networkThreads, idle == IdleMode.SPIN));
        return new MediaDriver.Context()
                .printConfigurationOnStart(false)
                .errorHandler(new DriverErrorHandler(context.errors(), directory, config))
                .threadingMode(config.threading())
                // Otherwise Aeron starts a name resolution thread, and an INVOKER driver must have no threads.
                .asyncExecutorEnabled(false)
                .conductorThreadFactory(
                        context.threads(new ThreadRole("conductor", ThreadRoleKind.HOUSEKEEPING, false)))
                .senderThreadFactory(threads.apply("sender"))
                .receiverThreadFactory(threads.apply("receiver"))
                .sharedThreadFactory(threads.apply("shared"))
                .sharedNetworkThreadFactory(threads.apply("shared-network"))
                .sharedIdleStrategy(idle.newStrategy())
                .sharedNetworkIdleStrategy(idle.newStrategy())
                .senderIdleStrategy(idle.newStrategy())
                .receiverIdleStrategy(idle.newStrategy())
                // The conductor of a DEDICATED driver is not on the message path, so it need not spin.
                .conductorIdleStrategy((idle == IdleMode.SPIN ? IdleMode.BACKOFF : idle).newStrategy())
                .counterValuesBufferLength(COUNTER_VALUES_BYTES)
                .performStorageChecks(true)
                .lowStorageWarningThreshold(0)
                .termBufferSparseFile(false)
                .mtuLength(config.mtuBytes())
                .ipcMtuLength(config.mtuBytes())
                .publicationTermBufferLength(config.termBytes())
                .ipcTermBufferLength(config.termBytes())
                .initialWindowLength(config.windowBytes())
                .socketRcvbufLength(config.socketBufferBytes())
                .socketSndbufLength(config.socketBufferBytes())
                .timerIntervalNs(config.timerIntervalNs())
                .imageLivenessTimeoutNs(config.inactivityTimeoutNs())
                .publicationConnectionTimeoutNs(config.inactivityTimeoutNs())
                .clientLivenessTimeoutNs(config.inactivityTimeoutNs())
                .publicationUnblockTimeoutNs(2 * config.inactivityTimeoutNs())
                .publicationLingerTimeoutNs(Math.min(LINGER_NS, config.inactivityTimeoutNs()));
    }
}
