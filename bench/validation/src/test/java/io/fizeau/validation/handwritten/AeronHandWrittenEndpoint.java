package io.fizeau.validation.handwritten;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.transports.aeron.AeronReleases;
import io.fizeau.transports.aeron.DriverDirectories;
import io.fizeau.transports.aeron.DriverDirectory;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * The Aeron resources of one process: an embedded media driver (on both sides for UDP, only on the server for IPC), a
 * client, an inbound and an outbound stream. Only the SHARED driver for IPC has its own thread. Not thread-safe.
 */
final class AeronHandWrittenEndpoint implements AutoCloseable {
    private static final int TERM_BYTES = 1 << 20;

    /**
     * Large enough that the sender seldom waits for the driver, which shares a core, to advance the publication limit.
     */
    private static final int IPC_ONE_WAY_TERM_BYTES = 16 << 20;

    private static final int WINDOW_BYTES = 128 << 10;
    private static final int SOCKET_BUFFER_BYTES = 200 << 10;

    /** The timeout is long because no agent is invoked between iterations. A dead peer is detected by other means. */
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CONNECT_PARK_NS = TimeUnit.MICROSECONDS.toNanos(10);
    private static final int TO_SERVER_STREAM_ID = 1001;
    private static final int TO_CLIENT_STREAM_ID = 1002;
    private static final String UDP_CHANNEL_PREFIX = "aeron:udp?endpoint=";
    private static final String IPC_CHANNEL = "aeron:ipc";
    private static final String DIRECTORY_PARAM = "dir";

    private final boolean isUdp;
    private final boolean isServer;
    private final @Nullable MediaDriver driver;
    private final @Nullable DriverDirectory driverDirectory;
    private final Aeron aeron;
    private final Subscription subscription;

    private AeronHandWrittenEndpoint(
            final HandWrittenSettings settings,
            final boolean isServer,
            final @Nullable MediaDriver driver,
            final @Nullable DriverDirectory driverDirectory,
            final String directory) {
        this.isUdp = settings.type() == HandWrittenType.AERON_UDP;
        this.isServer = isServer;
        this.driver = driver;
        this.driverDirectory = driverDirectory;
        this.aeron = Aeron.connect(new Aeron.Context()
                .preTouchMappedMemory(true)
                .aeronDirectoryName(directory)
                .driverAgentInvoker(driver == null ? null : driver.sharedAgentInvoker())
                .useConductorAgentInvoker(true)
                // Propagate errors to end the loop. By default, Aeron prints them or exits the process.
                .errorHandler(LangUtil::rethrowUnchecked)
                .subscriberErrorHandler(LangUtil::rethrowUnchecked)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(LIVENESS_TIMEOUT_NS)));
        this.subscription = aeron.addSubscription(
                isUdp ? UDP_CHANNEL_PREFIX + HostPort.loopback().text() : IPC_CHANNEL,
                isServer ? TO_SERVER_STREAM_ID : TO_CLIENT_STREAM_ID);
    }

    /** Creates the server's endpoint. The factory creates the driver's thread, if it has one. */
    static AeronHandWrittenEndpoint ofServer(final HandWrittenSettings settings, final ThreadFactory threadFactory) {
        return withEmbeddedDriver(settings, true, threadFactory);
    }

    /** Creates the client's UDP endpoint. It is created first, because the server needs its address. */
    static AeronHandWrittenEndpoint ofUdpClient(final HandWrittenSettings settings) {
        return withEmbeddedDriver(settings, false, Thread::new);
    }

    /** Creates the client's IPC endpoint, which attaches to the server's driver. */
    static AeronHandWrittenEndpoint ofIpcClient(final HandWrittenSettings settings, final Address serverAddress) {
        final String directory =
                ChannelUri.parse(((Channel) serverAddress).uri()).get(DIRECTORY_PARAM);
        return new AeronHandWrittenEndpoint(settings, false, null, null, directory);
    }

    private static AeronHandWrittenEndpoint withEmbeddedDriver(
            final HandWrittenSettings settings, final boolean isServer, final ThreadFactory threadFactory) {
        final DriverDirectory directory = DriverDirectories.create();
        MediaDriver driver = null;
        try {
            driver = directory.launch(driverContext(settings, threadFactory));
            return new AeronHandWrittenEndpoint(settings, isServer, driver, directory, driver.aeronDirectoryName());
        } catch (final RuntimeException | Error e) {
            CloseHelper.closeAll(driver, directory);
            throw e;
        }
    }

    /** Returns the address that the peer publishes to. */
    Address address() {
        if (!isUdp) {
            return new Channel(
                    IPC_CHANNEL + '?' + DIRECTORY_PARAM + '=' + aeron.context().aeronDirectoryName(),
                    TO_SERVER_STREAM_ID);
        }
        String resolvedEndpoint = subscription.resolvedEndpoint();
        while (resolvedEndpoint == null) {
            doWork();
            resolvedEndpoint = subscription.resolvedEndpoint();
        }
        return HostPort.parse(resolvedEndpoint);
    }

    /**
     * Adds a publication to the peer and waits until both streams are connected. Returns null if the condition becomes
     * false first.
     */
    @Nullable
    AeronHandWrittenStreams connect(final Address peerAddress, final BooleanSupplier keepWaiting) {
        final ExclusivePublication publication = aeron.addExclusivePublication(
                isUdp ? UDP_CHANNEL_PREFIX + peerAddress.text() : IPC_CHANNEL,
                isServer ? TO_CLIENT_STREAM_ID : TO_SERVER_STREAM_ID);
        while (!publication.isConnected() || subscription.hasNoImages()) {
            if (!keepWaiting.getAsBoolean()) {
                return null;
            }
            doWork();
            LockSupport.parkNanos(CONNECT_PARK_NS);
        }
        return new AeronHandWrittenStreams(
                publication, subscription.imageAtIndex(0), driverInvoker(), aeron.conductorAgentInvoker());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver, driverDirectory);
    }

    private void doWork() {
        final AgentInvoker driverInvoker = driverInvoker();
        if (driverInvoker != null) {
            driverInvoker.invoke();
        }
        aeron.conductorAgentInvoker().invoke();
    }

    private @Nullable AgentInvoker driverInvoker() {
        return driver == null ? null : driver.sharedAgentInvoker();
    }

    private static MediaDriver.Context driverContext(
            final HandWrittenSettings settings, final ThreadFactory threadFactory) {
        final int mtuBytes = settings.type().mtuBytes(settings.isOneWay());
        // The IPC driver is not on the data path, but in throughput runs it must advance the publication limit
        // promptly.
        final IdleMode idleMode = settings.isOneWay() ? IdleMode.YIELD : IdleMode.BACKOFF;
        return AeronReleases.withoutAsyncExecutor(new MediaDriver.Context())
                .threadingMode(
                        settings.type() == HandWrittenType.AERON_UDP ? ThreadingMode.INVOKER : ThreadingMode.SHARED)
                .sharedThreadFactory(threadFactory)
                .sharedIdleStrategy(idleMode.newStrategy())
                .termBufferSparseFile(false)
                .mtuLength(mtuBytes)
                .ipcMtuLength(mtuBytes)
                .publicationTermBufferLength(TERM_BYTES)
                .ipcTermBufferLength(settings.isOneWay() ? IPC_ONE_WAY_TERM_BYTES : TERM_BYTES)
                .initialWindowLength(WINDOW_BYTES)
                .socketRcvbufLength(SOCKET_BUFFER_BYTES)
                .socketSndbufLength(SOCKET_BUFFER_BYTES)
                .imageLivenessTimeoutNs(LIVENESS_TIMEOUT_NS)
                .publicationConnectionTimeoutNs(LIVENESS_TIMEOUT_NS)
                .clientLivenessTimeoutNs(LIVENESS_TIMEOUT_NS)
                .publicationUnblockTimeoutNs(2 * LIVENESS_TIMEOUT_NS)
                .publicationLingerTimeoutNs(LINGER_NS);
    }
}
