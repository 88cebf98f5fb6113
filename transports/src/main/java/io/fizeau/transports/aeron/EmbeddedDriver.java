package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.StorageSpaceException;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRole.Kind;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * A media driver in this process, in a directory of its own.
 *
 * <p>{@link #invoker()} is used by one thread at a time; closing while it is in use is the caller's to prevent.
 *
 * @param driver Aeron's.
 * @param directory where its clients find it.
 */
record EmbeddedDriver(MediaDriver driver, DriverDirectory directory) implements AutoCloseable {
    /** Room for some 8 000 counters; Aeron's default takes 40 MiB for 65 000, of a /dev/shm that is often 64 MiB. */
    private static final int COUNTER_VALUES_BYTES = 1024 * 1024;

    /** Control file and loss report with these counters, a little more than it is. */
    private static final long FIXED_BYTES = 13L * 1024 * 1024;

    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * Starts a driver.
     *
     * @param config its configuration.
     * @param wanted the directory to use, which must be missing or stale, or null for a new one.
     * @param networkThreads the kind of the threads that run the sender and the receiver.
     * @param context makes its threads and is told of its errors.
     * @return the driver, which the caller closes.
     * @throws TransportException if there is no room for it, or Aeron refuses the configuration.
     */
    static EmbeddedDriver launch(
            final DriverConfig config,
            final @Nullable Path wanted,
            final Kind networkThreads,
            final NodeContext context) {
        final DriverDirectory owned = wanted == null ? DriverDirectories.create() : DriverDirectory.create(wanted);
        final Path directory = owned.path();
        try {
            if (Room.usableBytes(directory) < FIXED_BYTES) {
                throw Room.missing(directory, FIXED_BYTES, "no option", null);
            }
            checkSocketBuffer(config.socketBufferBytes());
            return new EmbeddedDriver(owned.launch(describe(config, directory, networkThreads, context)), owned);
        } catch (final TransportException e) {
            owned.close();
            throw e;
        } catch (final RuntimeException e) {
            owned.close();
            throw new TransportException(
                    NextStep.FAIL_RUN,
                    "Aeron's media driver does not start in " + directory + ": " + e.getMessage(),
                    e);
        }
    }

    /**
     * What runs one duty cycle of it.
     *
     * @return the invoker, or null if it has threads.
     */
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

    /** Aeron would print a warning and go on with less, and then refuse the window. */
    private static void checkSocketBuffer(final int wantedBytes) {
        final int grantedBytes = grantedSocketBufferBytes(wantedBytes);
        if (grantedBytes < wantedBytes) {
            throw TransportException.badRequest("option socketBuffer=" + wantedBytes
                    + " is not allowed: this host grants " + grantedBytes
                    + " bytes; lower socketBuffer and window, or raise net.core.rmem_max and net.core.wmem_max");
        }
    }

    /** Returns how much of a requested socket buffer size the kernel grants in both directions. */
    static int grantedSocketBufferBytes(final int wantedBytes) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, wantedBytes);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, wantedBytes);
            return Math.min(
                    channel.getOption(StandardSocketOptions.SO_RCVBUF),
                    channel.getOption(StandardSocketOptions.SO_SNDBUF));
        } catch (final IOException e) {
            throw new TransportException(NextStep.FAIL_RUN, "no datagram socket can be opened: " + e.getMessage(), e);
        }
    }

    private static MediaDriver.Context describe(
            final DriverConfig config, final Path directory, final Kind networkThreads, final NodeContext context) {
        final Idle idle = config.idle();
        final Function<String, ThreadFactory> threads =
                name -> context.threads(new ThreadRole(name, networkThreads, idle == Idle.SPIN));
        return new MediaDriver.Context()
                .printConfigurationOnStart(false)
                .errorHandler(new DriverErrors(context.errors(), directory, config))
                .threadingMode(config.threading())
                // Without this Aeron starts a thread for looking up host names, which an INVOKER driver must not have.
                .asyncExecutorEnabled(false)
                .conductorThreadFactory(context.threads(new ThreadRole("conductor", Kind.HOUSEKEEPING, false)))
                .senderThreadFactory(threads.apply("sender"))
                .receiverThreadFactory(threads.apply("receiver"))
                .sharedThreadFactory(threads.apply("shared"))
                .sharedNetworkThreadFactory(threads.apply("shared-network"))
                .sharedIdleStrategy(idle.newStrategy())
                .sharedNetworkIdleStrategy(idle.newStrategy())
                .senderIdleStrategy(idle.newStrategy())
                .receiverIdleStrategy(idle.newStrategy())
                // The conductor of a DEDICATED driver moves no message: it need not burn a core.
                .conductorIdleStrategy((idle == Idle.SPIN ? Idle.BACKOFF : idle).newStrategy())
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
                .imageLivenessTimeoutNs(config.silenceNs())
                .publicationConnectionTimeoutNs(config.silenceNs())
                .clientLivenessTimeoutNs(config.silenceNs())
                .publicationUnblockTimeoutNs(2 * config.silenceNs())
                .publicationLingerTimeoutNs(Math.min(LINGER_NS, config.silenceNs()));
    }

    /** How much room buffers need and have. A mapped file that outgrows its file system ends the process, so it is asked before. */
    static final class Room {
        private static final int TERMS = 3;
        private static final int PAGE_BYTES = 4096;

        private Room() {}

        /** What the log of one direction of a connection takes. */
        static long logBytes(final int termBytes) {
            return (long) TERMS * termBytes + PAGE_BYTES;
        }

        static long usableBytes(final Path directory) {
            try {
                final Path existing = Files.exists(directory) ? directory : directory.getParent();
                return existing == null
                        ? Long.MAX_VALUE
                        : Files.getFileStore(existing).getUsableSpace();
            } catch (final IOException e) {
                // Unknown: let Aeron try.
                return Long.MAX_VALUE;
            }
        }

        static TransportException missing(
                final Path directory, final long neededBytes, final String option, final @Nullable Throwable cause) {
            return new TransportException(
                    NextStep.FAIL_RUN,
                    "no room for Aeron's buffers in " + directory + ": " + neededBytes + " bytes are needed, "
                            + usableBytes(directory) + " are free; " + option
                            + " sets how much, or enlarge the file system that holds the directory",
                    cause == null ? new IOException("no space left") : cause);
        }
    }

    /**
     * Passes on the errors of Aeron's agents: without its warnings, and said for a user where the user can do something.
     *
     * @param errors is told.
     * @param directory the driver's.
     * @param config the driver's.
     */
    record DriverErrors(ErrorHandler errors, Path directory, DriverConfig config) implements ErrorHandler {
        @Override
        public void onError(final Throwable error) {
            if (error instanceof StorageSpaceException) {
                errors.onError(noRoom(error));
            } else if (!(error instanceof AeronException aeron) || aeron.category() != AeronException.Category.WARN) {
                errors.onError(error);
            }
        }

        /**
         * Says that a connection's buffers find no room.
         *
         * @param cause what Aeron said.
         * @return the exception for it.
         */
        TransportException noRoom(final Throwable cause) {
            return Room.missing(directory, Room.logBytes(config.termBytes()), "term=" + config.termBytes(), cause);
        }
    }
}
