package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.recovery.LossPattern;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.studies.scale.connections.MultiConnectionParams;
import io.fizeau.transports.link.ImpairedHop;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parsed parameters of {@link FanOutBenchmark}. Immutable.
 *
 * @param publisher the publisher's schedule and the deadline.
 * @param packets the packets of the pattern; 0 without one.
 */
record FanOutParams(
        OpenLoopParams publisher,
        int subscribers,
        Optional<SlowSubscription> slow,
        ImpairedHop hop,
        Optional<LossPattern> pattern,
        int packets,
        boolean sharesDriver) {
    static final String PATTERN = "pattern";
    static final Option<ImpairedHop> IMPAIRED =
            Option.choice("impaired", ImpairedHop.class, ImpairedHop.SHARED, "the impaired path");
    static final Option<Boolean> SHARED_DRIVER =
            Option.flag("sharedDriver", false, "whether subscribers share a media driver");

    /** The option that gives a media driver its own threads. */
    static final String DRIVER_THREADING = "driverThreading";

    /** Parses the parameters of a row, or throws {@link TransportException}. */
    static FanOutParams of(final Map<String, String> params) {
        final Optional<LossPattern> pattern = Optional.ofNullable(params.get(PATTERN))
                .filter(text -> !text.equals(SuiteDescriptor.NONE))
                .map(LossPattern::parse);
        final String packets = params.getOrDefault("packets", LossPattern.AUTO);
        if (pattern.isEmpty() && !packets.equals(LossPattern.AUTO)) {
            throw TransportException.badRequest("packets=" + packets + " needs -p pattern=burst, tail or reorder");
        }
        return new FanOutParams(
                OpenLoopParams.of(params),
                MultiConnectionParams.subscribers(params),
                SlowSubscription.parse(params.getOrDefault(SlowSubscription.PARAMETER, SuiteDescriptor.NONE)),
                parse(IMPAIRED, params),
                pattern,
                pattern.map(planted -> planted.parsePackets(packets)).orElse(0),
                parse(SHARED_DRIVER, params));
    }

    private static <T> T parse(final Option<T> option, final Map<String, String> params) {
        return option.parse(params.getOrDefault(option.name(), option.defaultText()));
    }

    /** Returns the spec with the defaults of a fan-out. An option in the spec takes precedence. */
    String specFor(final String text, final Transports registry) {
        final ConfiguredTransport transport = registry.resolve(
                OpenLoopParams.withInternalThreads(text, registry, FanOutParams::needsInternalThreads));
        final Map<String, String> explicit = transport.spec().transport().options();
        // The CPU time of a spinning driver thread would not show what a receiver costs.
        final TransportSpec spec =
                explicit.containsKey(DRIVER_THREADING) ? transport.spec() : withoutDriverThreads(transport);
        // The path of the bad subscriber must not size the windows of the others.
        final String pathBytes = CommonOptions.PATH_BYTES.name();
        return (hop == ImpairedHop.ONE && !explicit.containsKey(pathBytes) ? spec.with(pathBytes, "0") : spec).text();
    }

    static TransportSpec withoutDriverThreads(final ConfiguredTransport transport) {
        return hasNetworkDriver(transport)
                        && transport.settings().formattedValues().containsKey(DRIVER_THREADING)
                ? transport.spec().with(DRIVER_THREADING, "invoker")
                : transport.spec();
    }

    /** Returns whether a media driver owns the sockets of a node. */
    static boolean hasNetworkDriver(final ConfiguredTransport transport) {
        return transport.guarantees().has(Guarantee.CROSSES_HOSTS)
                && !transport.effectiveSettings().driverMode().isEmpty();
    }

    boolean hasDriverPerSubscriber(final ConfiguredTransport transport) {
        return hasNetworkDriver(transport) && !sharesDriver;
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
        final boolean isGroup = transport.groupSupport().isSupported();
        rejectIf(isGroup && (isClientInternal || isServerInternal), transport, "a group send needs threading=caller");
        rejectIf(
                isGroup && slow.filter(SlowSubscription::isDropping).isPresent(),
                transport,
                "':drop' needs one copy per connection, so select --transports without the option group");
        rejectIf(
                pattern.isPresent() && !guarantees.has(Guarantee.RELIABLE),
                transport,
                "a planted loss needs guaranteed delivery; use a random one, such as --impair loss=1%");
        rejectIf(
                sharesDriver && !hasNetworkDriver(transport),
                transport,
                "sharedDriver=true applies only to a media driver on a network, such as that of aeron-udp");
        rejectIf(
                hasDriverPerSubscriber(transport)
                        && transport.effectiveSettings().driverMode().equals(EffectiveSettings.EXTERNAL_DRIVER),
                transport,
                "all subscribers would use one external media driver; add -p sharedDriver=true to measure that");
        return new FanOutSettings(publisher.arrivals(), publisher.deadlineNs(), subscribers, slow, hop, isGroup);
    }

    private static void rejectIf(final boolean isInvalid, final ConfiguredTransport transport, final String reason) {
        if (isInvalid) {
            throw TransportException.badRequest("this fan-out cannot be measured over "
                    + transport.transport().name() + ": " + reason);
        }
    }
}
