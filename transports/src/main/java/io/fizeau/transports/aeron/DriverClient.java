package io.fizeau.transports.aeron;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.ClientTimeoutException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.aeron.exceptions.DriverTimeoutException;
import io.aeron.exceptions.StorageSpaceException;
import io.aeron.status.ChannelEndpointStatus;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.socket.Errno;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/**
 * A node's Aeron client for one embedded or external media driver, with the response subscriptions that its client
 * connections share. Used by the polling thread only.
 */
final class DriverClient {

    private static final long AWAIT_MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(10);
    private static final long AWAIT_MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long BIND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int UDP_RESPONSE_STREAM_ID = 1002;
    private static final int KEEP_ALIVES_PER_TIMEOUT = 8;

    final Path directory;
    private final @Nullable EmbeddedDriver driver;
    final @Nullable AgentInvoker driverInvoker;
    private final DriverConfig config;
    private final DriverErrorHandler errorHandler;
    final Aeron aeron;
    private final AgentInvoker conductorInvoker;
    private final Map<String, ResponseSubscription> responseSubscriptions = new HashMap<>();
    private final List<Subscription> subscriptions = new ArrayList<>();

    private DriverClient(
            final Path directory,
            final @Nullable EmbeddedDriver driver,
            final DriverConfig config,
            final NodeContext context) {
        this.directory = directory;
        this.driver = driver;
        this.driverInvoker = driver == null ? null : driver.invoker();
        this.config = config;
        this.errorHandler = new DriverErrorHandler(context.errors(), directory, config);
        this.aeron = Aeron.connect(new Aeron.Context()
                .preTouchMappedMemory(!config.isSparse())
                .aeronDirectoryName(directory.toString())
                .clientName(context.name())
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driverInvoker)
                .awaitingIdleStrategy(new BackoffIdleStrategy(10, 10, AWAIT_MIN_PARK_NS, AWAIT_MAX_PARK_NS))
                .errorHandler(this::onError)
                .subscriberErrorHandler(errorHandler)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(
                        driver == null ? config.inactivityTimeoutNs() : driver.clientTimeoutNs()))
                .keepAliveIntervalNs(config.inactivityTimeoutNs() / KEEP_ALIVES_PER_TIMEOUT));
        this.conductorInvoker = aeron.conductorAgentInvoker();
    }

    /** Connects to an embedded driver, which is closed with this client. */
    static DriverClient connectEmbedded(
            final EmbeddedDriver driver, final DriverConfig config, final NodeContext context) {
        try {
            return new DriverClient(driver.directory().path(), driver, config, context);
        } catch (final RuntimeException e) {
            driver.close();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "the Aeron client cannot connect to the embedded media driver in "
                            + driver.directory().path() + ": " + e.getMessage(),
                    e);
        }
    }

    /** Connects to an external driver, which may be embedded in a peer's node. */
    static DriverClient connectExternal(final Path directory, final DriverConfig config, final NodeContext context) {
        try {
            return new DriverClient(directory, null, config, context);
        } catch (final RuntimeException e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "the Aeron client cannot connect to the media driver in " + directory + ": " + e.getMessage(),
                    e);
        }
    }

    boolean isEmbedded() {
        return driver != null;
    }

    /** Returns whether the driver has terminated or has timed this client out. */
    boolean isClosed() {
        return aeron.isClosed();
    }

    /** Runs the client conductor, which handles new images, keep-alives and timeouts. */
    int invokeConductor() {
        return conductorInvoker.invoke();
    }

    /** Waits until a subscription's socket is bound, and returns host and port. */
    String awaitBound(final Subscription subscription) {
        awaitBound(subscription.channel(), () -> subscription.resolvedEndpoint() != null, subscription::channelStatus);
        return subscription.resolvedEndpoint();
    }

    /** Waits until a channel's socket is bound, or throws {@link TransportException}. */
    void awaitBound(final String channel, final BooleanSupplier isBound, final LongSupplier channelStatus) {
        final long startNs = System.nanoTime();
        while (!isBound.getAsBoolean()) {
            if (channelStatus.getAsLong() == ChannelEndpointStatus.ERRORED
                    || System.nanoTime() - startNs > BIND_TIMEOUT_NS
                    || isClosed()) {
                throw new TransportException(RecoveryAction.RETRY, "the media driver did not bind " + channel);
            }
            invokeAgents();
            Thread.onSpinWait();
        }
    }

    AeronSender newSender(final ExclusivePublication publication, final AeronNodeConfig nodeConfig) {
        return new AeronSender(
                publication,
                nodeConfig,
                nodeConfig.invokesDriverOnSend() ? driverInvoker : null,
                aeron.countersReader());
    }

    /** Runs one duty cycle of the driver and the client conductor, for setup code that blocks. */
    private void invokeAgents() {
        if (driverInvoker != null) {
            driverInvoker.invoke();
        }
        conductorInvoker.invoke();
    }

    /** Returns the URI of a publication, with explicit sizes that override an external driver's defaults. */
    String publicationChannel(final String channel) {
        return appendParameters(
                withUserParameters(channel),
                "term-length=" + config.termBytes() + "|mtu=" + config.mtuBytes()
                        + (isUdp(channel) ? "|so-sndbuf=" + config.sendBufferBytes() : ""));
    }

    /** Returns the URI of a subscription, with its sizes and congestion control. */
    String subscriptionChannel(final String channel) {
        final String uri = withUserParameters(channel);
        return isUdp(channel)
                ? appendParameters(
                        uri,
                        "rcv-wnd=" + config.windowBytes() + "|so-rcvbuf=" + config.receiveBufferBytes() + "|cc="
                                + config.congestionControl())
                : uri;
    }

    private String withUserParameters(final String channel) {
        return config.channelParameters().isEmpty() ? channel : appendParameters(channel, config.channelParameters());
    }

    /** Returns the response subscription for connections to a target, and creates it on first use. */
    ResponseSubscription responseSubscription(
            final AeronMedium medium,
            final AeronTarget target,
            final Consumer<Image> onImage,
            final Runnable onUnavailableImage) {
        final String channel = medium.responseSubscriptionChannel(target);
        ResponseSubscription responseSubscription = responseSubscriptions.get(channel);
        if (responseSubscription == null) {
            // All IPC clients of a driver share one channel, so each needs a unique stream ID.
            final int streamId =
                    isUdp(channel) ? UDP_RESPONSE_STREAM_ID : (int) aeron.nextCorrelationId() | Integer.MIN_VALUE;
            final Subscription subscription = subscribe(channel, streamId, onImage, onUnavailableImage);
            final int port = isUdp(channel) ? portOf(awaitBound(subscription)) : 0;
            responseSubscription = new ResponseSubscription(port, streamId);
            responseSubscriptions.put(channel, responseSubscription);
        }
        return responseSubscription;
    }

    Subscription subscribe(
            final String channel,
            final int streamId,
            final Consumer<Image> onImage,
            final Runnable onUnavailableImage) {
        final Subscription subscription = AeronEndpoints.openInPortRange(
                subscriptionChannel(channel),
                CommonContext.ENDPOINT_PARAM_NAME,
                uri -> aeron.addSubscription(uri, streamId, onImage::accept, image -> onUnavailableImage.run()));
        subscriptions.add(subscription);
        return subscription;
    }

    /** Translates an Aeron exception into a {@link TransportException} with a user-facing message. */
    TransportException translateError(final String action, final RuntimeException e) {
        if (e instanceof TransportException transportException) {
            return transportException;
        }
        final String message = String.valueOf(e.getMessage());
        if (e instanceof StorageSpaceException || message.contains("insufficient usable storage")) {
            return errorHandler.insufficientSpace(e);
        }
        if (Errno.EADDRINUSE.isIn(message)) {
            return new TransportException(RecoveryAction.RETRY, action + ": the port is taken", e);
        }
        if (Errno.EADDRNOTAVAIL.isIn(message)) {
            return TransportException.badRequest(action + ": the address is not local to this host", e);
        }
        return new TransportException(
                e instanceof AeronException ? RecoveryAction.RETRY : RecoveryAction.FAIL_BENCHMARK,
                action + ": " + message,
                e);
    }

    void close() {
        try {
            if (driver == null && !aeron.isClosed()) {
                awaitPortsReleased();
            }
            aeron.close();
        } finally {
            if (driver != null) {
                driver.close();
            }
        }
    }

    /**
     * Waits until an external driver has released this client's ports, which it does only after their images have
     * lingered. An embedded driver needs no wait, because it closes with the node.
     */
    private void awaitPortsReleased() {
        final IntHashSet channelStatusIds = new IntHashSet();
        for (final Subscription subscription : subscriptions) {
            channelStatusIds.add(subscription.channelStatusId());
            subscription.close();
        }
        final long startNs = System.nanoTime();
        try {
            while (!aeron.isClosed()
                    && System.nanoTime() - startNs < config.inactivityTimeoutNs()
                    && hasActiveEndpoints(channelStatusIds)) {
                invokeConductor();
                LockSupport.parkNanos(AWAIT_MAX_PARK_NS);
            }
        } catch (final AeronException e) {
            // The driver has terminated, so it holds no resources. The connections have been notified.
            channelStatusIds.clear();
        }
    }

    private boolean hasActiveEndpoints(final IntHashSet channelStatusIds) {
        final CountersReader counters = aeron.countersReader();
        channelStatusIds.removeIf(id -> id < 0 || counters.getCounterState(id) != CountersReader.RECORD_ALLOCATED);
        return !channelStatusIds.isEmpty() || aeron.hasActiveCommands();
    }

    /**
     * Forwards errors other than the loss of the driver. The loss of a peer's driver closes the connections, and the
     * node detects and reports the loss of its own driver.
     */
    private void onError(final Throwable error) {
        final boolean isDriverLoss = error instanceof DriverTimeoutException
                || error instanceof ConductorServiceTimeoutException
                || error instanceof ClientTimeoutException
                || error instanceof AgentTerminationException;
        if (!isDriverLoss) {
            errorHandler.onError(error);
        }
    }

    private static int portOf(final String endpoint) {
        return Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    }

    private static boolean isUdp(final String channel) {
        return channel.startsWith("aeron:udp");
    }

    private static String appendParameters(final String channel, final String parameters) {
        return channel + (channel.indexOf('?') < 0 ? '?' : '|') + parameters;
    }
}
