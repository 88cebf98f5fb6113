package io.fizeau.core.transport;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.PathCapacity;
import io.fizeau.core.settings.Settings;
import java.util.List;
import java.util.Optional;

/**
 * The service provider interface for a message transport: its name, options and guarantees, and a factory for its
 * {@link Node nodes}.
 *
 * <p>This is the advanced level, which may change between versions. Most plug-ins need only the stable {@code SimpleTransport}.
 *
 * <p>To benchmark a transport, implement this interface and list the class in {@code
 * META-INF/services/io.fizeau.core.transport.Transport}, in a jar on the class path, where
 * {@link java.util.ServiceLoader} finds it. Client and server nodes are both created by {@link #open}.
 *
 * <p>The TCK ({@code TransportConformance} in {@code io.fizeau:fizeau-tck}) verifies that an implementation
 * meets the guarantees that it declares. Benchmark results are meaningful only for transports that pass it.
 *
 * <p><b>Thread safety.</b> A transport is stateless, so any thread may call any method at any time. All mutable state
 * belongs to the nodes.
 *
 * @implSpec An implementation must be a public class with a public no-argument constructor. The constructor must not
 *     fail, start threads or acquire resources. Report missing prerequisites through {@link #availability(Settings)}.
 */
public interface Transport {
    /**
     * Returns the name used in specs, reports and results. It starts with a letter, consists of lower-case letters,
     * digits and hyphens, and is unique among transports.
     */
    String name();

    /**
     * Returns the description shown by {@code fizeau list}: one phrase of up to about 80 characters, without a full
     * stop.
     */
    String description();

    /**
     * Returns the transport-specific options. Their names must differ from each other and from the names of the
     * {@link CommonOptions}. The default is none.
     */
    default List<Option<?>> options() {
        return List.of();
    }

    /**
     * Returns the guarantees of a node that is opened with these settings. The TCK, the reports and transport selection
     * rely on them. Equal settings must yield equal guarantees.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    Guarantees guarantees(Settings settings);

    /**
     * Returns the supported threading modes of the server side and the client side.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    ThreadingSupport threadingSupport(Settings settings);

    /**
     * Checks whether the transport can run on this host and JVM. {@code fizeau list} shows the result, and tests are
     * skipped if the transport is unavailable.
     *
     * @implSpec The check must be cheap and free of side effects, and must not throw. The default implementation
     *     reports that the transport is available.
     * @param settings values for {@link #options()} and the common options.
     */
    default Availability availability(final Settings settings) {
        return Availability.available();
    }

    /**
     * Returns an address for {@link Node#listen} that is reachable only from this host and does not conflict with other
     * listeners, such as port 0 on the loopback interface or a name that is unique to each call.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    Address loopbackAddress(Settings settings);

    /**
     * Returns the program that must run at a server's address before it listens, such as a broker. The default is none.
     * List {@link ManagedProcess#options} among the options, so that users can replace the command.
     *
     * @param settings values for {@link #options()} and the common options.
     * @throws TransportException if the settings have no valid command.
     */
    default Optional<ManagedProcess> managedProcess(final Settings settings) {
        return Optional.empty();
    }

    /** Returns the lowest protocol that carries the messages. The TCK checks it against the socket of a listener. */
    WireProtocol wireProtocol();

    /**
     * Returns whether the server opens traffic towards a listening port of the client, so that the client's firewall must
     * allow it. The default is false: the server only answers on the client's connection or to its source port.
     *
     * @implSpec A node must take every port that it opens for inbound traffic, other than that of {@link Node#listen}, from
     *     {@link io.fizeau.core.host.AllowedPorts#range()}.
     * @param settings values for {@link #options()} and the common options.
     */
    default boolean listensOnClient(final Settings settings) {
        return false;
    }

    /**
     * Returns the spec of this transport's plaintext equivalent, which is the baseline for measuring the cost of
     * security. For example, {@code tcp-nio} is the baseline for TLS on the same event loop.
     *
     * @param settings values for {@link #options()} and the common options.
     * @return the baseline's name, with the options that must override the user's ({@code http1?tls=false}). The user's
     *     other options are carried over if the baseline supports them. The default is empty, for a transport without
     *     built-in security.
     */
    default Optional<String> withoutSecurity(final Settings settings) {
        return Optional.empty();
    }

    /**
     * Returns the configuration that {@link #open} uses in this process. Override this method if the transport batches
     * messages, or derives an option from the host or from other options. The default implementation returns the given
     * settings, without a batch size.
     *
     * @param settings values for {@link #options()} and the common options.
     * @throws TransportException if the options cannot be combined.
     */
    default EffectiveSettings effectiveSettings(final Settings settings) {
        return new EffectiveSettings(settings, 0);
    }

    /**
     * Returns these settings as the library's users choose them for a handler that blocks. It must keep the explicit options. The default
     * changes nothing, so the handler blocks the thread that delivers the messages.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    default Settings forBlockingHandler(final Settings settings) {
        return settings;
    }

    /**
     * Returns whether the library runs each request on an executor of its user's choice, with the settings of {@link
     * #forBlockingHandler}. It then gets {@link ConcurrentHandler#executor()}. The default is false.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    default boolean takesExecutor(final Settings settings) {
        return false;
    }

    /**
     * Returns the most bytes that a connection can have in flight, so that a result can tell when this window limits the rate.
     * Derive a fixed window from the {@link PathCapacity}. The default is 0, for a window that is unknown or that the
     * kernel manages.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    default int windowBytes(final Settings settings) {
        return 0;
    }

    /**
     * Returns whether these settings select a group send, which the suite {@code fanout} then uses. Such a transport must be
     * caller-driven, and cannot have layers. The default is none.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    default GroupSupport groupSupport(final Settings settings) {
        return GroupSupport.NONE;
    }

    /**
     * Returns the shared memory that both sides map for one more client node with one connection, or with one
     * {@link GroupReceiver} if the settings select a group send. The default is 0.
     *
     * @param settings values for {@link #options()} and the common options.
     */
    default long mappedBytesPerClient(final Settings settings) {
        return 0;
    }

    /**
     * Creates an unstarted thread that will open and poll a {@linkplain IoModel#isThreadConfined() thread-confined} node. The load generator and the
     * server run on such threads. Override this method if the library is faster on its own type of thread. The default is a
     * plain thread.
     */
    default Thread newEventLoopThread(final Runnable task) {
        return new Thread(task);
    }

    /**
     * Opens a node and starts the resources that its connections share, such as a media driver, a selector or threads.
     * This method may block while they start, but for no more than a few seconds.
     *
     * @param settings values for {@link #options()} and the common options.
     * @param context the node's name, thread factory and error handler.
     * @return a new node, which the caller must close.
     * @throws TransportException if a required resource is unavailable. Resources acquired so far are released.
     */
    Node open(Settings settings, NodeContext context);
}
