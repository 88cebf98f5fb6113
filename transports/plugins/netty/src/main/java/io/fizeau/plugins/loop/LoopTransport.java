package io.fizeau.plugins.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The base class of a transport that runs on one Netty event loop per node. By default the caller runs that loop, so the
 * load generator and the handlers execute on it. With {@code threading=internal}, Netty's own thread runs it. Stateless.
 *
 * @implNote Constructing a transport loads no Netty class, so the forks of other transports are not affected.
 */
public abstract class LoopTransport implements Transport {
    private static final Option<IoType> IO = Option.choice(
            "io",
            IoType.class,
            IoType.EPOLL,
            "Netty's I/O handler: the JDK's selector, epoll or io_uring; nio by default without epoll");
    private static final Option<LoopWaitStrategy> WAIT = Option.choice(
                    "wait",
                    LoopWaitStrategy.class,
                    LoopWaitStrategy.SPIN,
                    "how the event loop waits for I/O: spin, or block as Netty does by default and with threading=internal")
            .relieving(Relief.WAKE_UPS, LoopWaitStrategy.SPIN)
            .differingWhenUnset();
    private static final Option<Integer> MAX_MESSAGE = StandardOptions.maxMessage(1 << 20, 64, 16 << 20);

    /** The kernel reports a closed or killed peer at once. This bound leaves room for a loaded host. */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(5);

    // Netty reads these properties when its classes initialise. A value from --jvm-args takes precedence.
    static {
        // A fork's heap of 512 MiB would select the low-memory mode, which has no thread-local buffer caches.
        System.getProperties().putIfAbsent("io.netty.allocator.lowMemory", "false");
        // The leak detector samples stack traces, so its cost would depend on the depth of the harness's stack.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        // Only channel IDs use it. A network namespace has no hardware address, for which Netty would log a warning.
        System.getProperties().putIfAbsent("io.netty.machineId", "02:00:00:00:00:01");
    }

    /** Creates the transport. */
    protected LoopTransport() {}

    @Override
    public List<Option<?>> options() {
        return List.of(IO, WAIT, MAX_MESSAGE, StandardOptions.CONNECT_TIMEOUT);
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.TCP;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final Guarantees common = Guarantees.connected(
                settings.get(MAX_MESSAGE),
                LIVENESS_NS,
                Guarantee.RELIABLE,
                Guarantee.ORDERED,
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.FLOW_CONTROLLED,
                Guarantee.CROSSES_PROCESSES,
                Guarantee.CROSSES_HOSTS,
                Guarantee.ALLOCATES,
                Guarantee.UNCOMPRESSED);
        if (isInternal(settings)) {
            if (spinsExplicitly(settings)) {
                throw TransportException.badRequest(
                        name() + ": wait=spin cannot be combined with threading=internal, whose event loop blocks");
            }
            return common.with(IoModel.LIBRARY_CALLBACKS);
        }
        return settings.get(WAIT) == LoopWaitStrategy.SELECT
                ? common.with(IoModel.BLOCKING_EVENT_LOOP)
                : common.with(IoModel.EVENT_LOOP);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return spinsExplicitly(settings)
                ? new ThreadingSupport(Set.of(ThreadingMode.CALLER), Set.of(ThreadingMode.CALLER))
                : ThreadingSupport.BOTH;
    }

    @Override
    public Availability availability(final Settings settings) {
        return settings.isExplicit(IO) ? settings.get(IO).availability() : Availability.available();
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return HostPort.loopback();
    }

    @Override
    public final EffectiveSettings effectiveSettings(final Settings settings) {
        if (settings.isExplicit(CommonOptions.IDLE)
                && (isInternal(settings)
                        || (settings.isExplicit(WAIT) && settings.get(WAIT) == LoopWaitStrategy.SELECT))) {
            throw TransportException.badRequest(
                    name() + " does not support the option idle if its event loop blocks: use wait=spin");
        }
        final Settings resolved = resolve(settings)
                .withDefault(IO, IoType.EPOLL.availability().isAvailable() ? IoType.EPOLL : IoType.NIO)
                .withDefault(WAIT, isInternal(settings) ? LoopWaitStrategy.SELECT : LoopWaitStrategy.SPIN);
        final boolean isFallback = !settings.isExplicit(IO) && resolved.get(IO) != IoType.EPOLL;
        return new EffectiveSettings(resolved, batchBytes(settings))
                .withFallback(
                        isFallback
                                ? "Netty uses NIO, because "
                                        + IoType.EPOLL.availability().reason()
                                : "");
    }

    /** Returns a {@link FastThreadLocalThread}. On other threads, Netty neither recycles objects nor caches buffers. */
    @Override
    public final Thread newEventLoopThread(final Runnable task) {
        return CallerEventLoop.newThread(task);
    }

    /** Returns the settings with the derived values of a subclass's options. The default derives none. */
    protected Settings resolve(final Settings settings) {
        return settings;
    }

    /** Returns {@link LoopSettings#batchBytes()}. The default is the size that the settings request. */
    protected int batchBytes(final Settings settings) {
        return CommonOptions.batchBytes(settings);
    }

    /** Returns the resolved options for {@link #open}. */
    protected final LoopSettings loopSettings(final Settings settings) {
        final EffectiveSettings effective = effectiveSettings(settings);
        return new LoopSettings(
                effective.options().get(IO),
                threadingSupport(settings).clientMode(settings.get(CommonOptions.THREADING)),
                effective.options().get(WAIT),
                effective.batchBytes(),
                settings.get(MAX_MESSAGE),
                (int) settings.get(StandardOptions.CONNECT_TIMEOUT).toMillis());
    }

    /** Returns whether an explicit option rules out that Netty's own thread runs the event loop. */
    protected static boolean needsCallerLoop(final Settings settings) {
        return spinsExplicitly(settings)
                || settings.isExplicit(CommonOptions.IDLE)
                || settings.get(CommonOptions.THREADING) == ThreadingChoice.CALLER;
    }

    private static boolean spinsExplicitly(final Settings settings) {
        return settings.isExplicit(WAIT) && settings.get(WAIT) == LoopWaitStrategy.SPIN;
    }

    /** Returns whether Netty's own thread runs the event loop. */
    protected boolean isInternal(final Settings settings) {
        return settings.get(CommonOptions.THREADING) == ThreadingChoice.INTERNAL;
    }
}
