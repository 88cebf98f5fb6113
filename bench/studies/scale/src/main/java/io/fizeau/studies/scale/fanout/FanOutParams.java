package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.studies.scale.connections.MultiConnectionParams;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parsed JMH parameters of a fan-out. Immutable.
 *
 * @param publisher the publisher's schedule and the deadline.
 * @param subscribers the number of subscribers whose latency is measured, at least 1.
 * @param slow the additional slow subscriber, if there is one.
 */
public record FanOutParams(OpenLoopParams publisher, int subscribers, Optional<SlowSubscription> slow) {
    /**
     * Validates the parameters of a row before the run.
     *
     * @throws TransportException if a parameter is out of range, or the transport does not support the fan-out.
     */
    public static void check(final Map<String, String> params, final Transports registry) {

        new FanOutParams(
                        OpenLoopParams.of(params),
                        MultiConnectionParams.subscribers(params),
                        SlowSubscription.parse(params.getOrDefault(SlowSubscription.PARAMETER, SuiteDescriptor.NONE)))
                .settingsFor(registry.resolve(specFor(params.getOrDefault(SuiteDescriptor.TRANSPORT, ""), registry)));
    }

    /** Returns the spec with {@code threading=internal} if one thread cannot both publish and poll all subscribers. */
    public static String specFor(final String spec, final Transports registry) {
        return OpenLoopParams.withInternalThreads(spec, registry, FanOutParams::needsInternalThreads);
    }

    private static boolean needsInternalThreads(final Guarantees guarantees) {
        return guarantees.ioModel().blocksInPoll();
    }

    /** Returns the settings of the load, or throws {@link TransportException} if the transport cannot carry it. */
    FanOutSettings settingsFor(final ConfiguredTransport transport) {
        final Guarantees guarantees = transport.guarantees();
        final ThreadingChoice threading = transport.settings().get(CommonOptions.THREADING);
        final boolean isClientInternal = transport.threadingSupport().clientMode(threading) == ThreadingMode.INTERNAL;
        final boolean isServerInternal = transport.threadingSupport().serverMode(threading) == ThreadingMode.INTERNAL;
        rejectIf(!guarantees.has(Guarantee.DUPLEX), transport, "its server can only respond; use a duplex transport");
        rejectIf(
                needsInternalThreads(guarantees) && !isClientInternal,
                transport,
                "one thread cannot both follow the schedule and poll all subscribers; it needs threading=internal");
        rejectIf(
                (isClientInternal || isServerInternal) && !guarantees.ioModel().allowsConcurrentSend(),
                transport,
                "with internal threads, a connection may send only from its own callbacks; use threading=caller");
        rejectIf(
                slow.filter(SlowSubscription::isDropping).isPresent()
                        && guarantees.ioModel().isThreadPerConnection(),
                transport,
                "its send blocks instead of reporting back pressure, so the server cannot drop; remove ':drop' from"
                        + " slowSubscriber");
        rejectIf(
                slow.isPresent()
                        && guarantees.ioModel().isThreadPerConnection()
                        && Set.of(IdleMode.SPIN, IdleMode.YIELD)
                                .contains(transport.settings().get(CommonOptions.IDLE)),
                transport,
                "the slow subscriber's thread would take a CPU from the others; use idle=backoff or idle=sleep");
        return new FanOutSettings(publisher.arrivals(), publisher.deadlineNs(), subscribers, slow);
    }

    private static void rejectIf(final boolean isInvalid, final ConfiguredTransport transport, final String reason) {
        if (isInvalid) {
            throw TransportException.badRequest(
                    "this fan-out cannot be measured over " + transport.spec().text() + ": " + reason);
        }
    }
}
