package io.fizeau.results.diagnosis;

import static io.fizeau.results.diagnosis.Counter.CLIENT_BUSY;
import static io.fizeau.results.diagnosis.Counter.LINK_UTILIZATION;
import static io.fizeau.results.diagnosis.Counter.MAX_IN_FLIGHT;
import static io.fizeau.results.diagnosis.Counter.MEDIAN_LATENCY;
import static io.fizeau.results.diagnosis.Counter.MESSAGE_INTERVAL;
import static io.fizeau.results.diagnosis.Counter.PROCESS_CPU;
import static io.fizeau.results.diagnosis.Counter.RELAY_BUSY;
import static io.fizeau.results.diagnosis.Counter.RTT;
import static io.fizeau.results.diagnosis.Counter.TRANSMISSION_TIME;
import static io.fizeau.results.diagnosis.Counter.UNLOADED_LATENCY;

import io.fizeau.results.document.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The rules for a server that gets a fixed request. Its threads have no counters, so it is the limit if nothing else explains the wait. Stateless. */
final class RequestRules {
    /** The first rule that applies decides. */
    static final List<Function<Evidence, Optional<Diagnosis>>> FOR_RATE = List.of(
            RateRules::linkRate,
            CommonRules::emulator,
            RequestRules::coldClient,
            RequestRules::busyClient,
            RequestRules::busyServer,
            CommonRules::cpuShortage,
            RequestRules::connections,
            CommonRules::generator,
            RequestRules::queueAtServer);

    static final List<Function<Evidence, Optional<Diagnosis>>> FOR_LATENCY = List.of(
            LatencyRules::environment,
            RequestRules::coldClient,
            RequestRules::busyClient,
            RequestRules::busyServer,
            RequestRules::connections,
            LatencyRules::offeredRate,
            RequestRules::longerSide);

    /** A thread that wakes up for each request uses much of a CPU long before it is saturated. */
    private static final double FULL_CPU = 0.9;

    /** A server that takes one request at a time has a half with two in flight. The unloaded latency is too uncertain for more. */
    private static final double MAX_UNQUEUED_SHARE = 0.55;

    /** One side is the limit of a latency if it takes this many times as long as the other. */
    private static final double ASYMMETRY = 2;

    /** The share of a CPU from which the client's compilers and collector distort a result, unless its thread has less work too. */
    private static final double COLD_CLIENT_CPU = 0.15;

    /** A client that must wait for this share of its responses is not the only limit. */
    private static final double FREQUENT_WAKE_UPS = 0.3;

    /** Linux delays an ACK by 40 ms, and its timer may add a tick or two. */
    private static final double MIN_DELAYED_ACK_NS = 39e6;

    private static final double MAX_DELAYED_ACK_NS = 52e6;

    /** A server that has a CPU for less of a latency mostly waits. */
    private static final double IDLE_SERVER_FRACTION = 0.25;

    private RequestRules() {}

    /** Returns whether the server's part of a latency is that of a delayed ACK, and nothing shows that it computes meanwhile. */
    static boolean mayWaitForAck(final Evidence row) {
        final double waitNs = row.get(MEDIAN_LATENCY) - row.sum(RTT);
        return waitNs >= MIN_DELAYED_ACK_NS
                && waitNs <= MAX_DELAYED_ACK_NS + row.sum(RTT)
                && !(row.get(PROCESS_CPU) >= IDLE_SERVER_FRACTION * waitNs);
    }

    private static Optional<Diagnosis> coldClient(final Evidence row) {
        return Diagnosis.when(
                row.get(Counter.OTHER_THREADS) >= COLD_CLIENT_CPU && row.get(CLIENT_BUSY) >= COLD_CLIENT_CPU,
                Bottleneck.CLIENT,
                "its JIT compilers and GC used " + row.text(Counter.OTHER_THREADS) + " of a CPU");
    }

    /**
     * A client that shares its CPU is also saturated if it does most of the work there, and never waits for a response. A busy one
     * that does wait often takes turns with the server.
     */
    private static Optional<Diagnosis> busyClient(final Evidence row) {
        final double busy = row.get(CLIENT_BUSY);
        final boolean isAlwaysRunnable = busy >= 0.5 && row.sum(CLIENT_BUSY, Counter.CLIENT_RUN_QUEUE) >= FULL_CPU;
        final boolean takesTurns = !isAlwaysRunnable && row.get(Counter.WAKE_UPS) >= FREQUENT_WAKE_UPS;
        return Diagnosis.when(
                busy >= CommonRules.SATURATED || isAlwaysRunnable,
                takesTurns ? Bottleneck.BOTH_SIDES : Bottleneck.CLIENT,
                busyText(row));
    }

    /** A server is saturated if it uses all its CPUs, or just one, as a single thread or a global lock does. */
    private static Optional<Diagnosis> busyServer(final Evidence row) {
        final double cpus = serverCpus(row);
        final boolean usesAll = cpus >= CommonRules.SATURATED * row.get(Counter.SERVER_CPUS);
        return Diagnosis.when(cpus >= FULL_CPU && (usesAll || cpus <= 1 / FULL_CPU), Bottleneck.SERVER, busyText(row));
    }

    /** By Little's law, a full window's latency is its size times the interval. If a lone request takes as long, none has queued at the server. */
    private static Optional<Diagnosis> connections(final Evidence row) {
        return Diagnosis.when(
                row.get(UNLOADED_LATENCY) >= CommonRules.SATURATED * loadedLatencyNs(row),
                Bottleneck.CONNECTIONS,
                latencyText(row));
    }

    /** A queue also delays the median request. Rare slow requests, which the probe can miss, raise only the mean. */
    private static Optional<Diagnosis> queueAtServer(final Evidence row) {
        final double medianNs = row.get(row.get(Counter.FLIGHT_TIME) > 0 ? Counter.FLIGHT_TIME : MEDIAN_LATENCY);
        final double loadedNs = Math.min(loadedLatencyNs(row), medianNs);
        return Diagnosis.when(
                hasNoHiddenQueue(row) && row.sum(UNLOADED_LATENCY) <= MAX_UNQUEUED_SHARE * loadedNs,
                Bottleneck.SERVER,
                row.get(UNLOADED_LATENCY) > 0 ? latencyText(row) : "the backlog grows; " + busyText(row));
    }

    private static Optional<Diagnosis> longerSide(final Evidence row) {
        // Stalls lengthen the mean interval of a closed loop, but not its median.
        final double clientNs =
                row.get(CLIENT_BUSY) * row.get(row.load() == Load.CLOSED_LOOP ? MEDIAN_LATENCY : MESSAGE_INTERVAL);
        final double waitNs = row.get(MEDIAN_LATENCY) - clientNs - row.sum(RTT, TRANSMISSION_TIME);
        // A long response needs an unknown number of round trips.
        final boolean isKnown =
                row.sum(RTT) == 0 || row.get(PROCESS_CPU) >= CommonRules.DOMINANT_LATENCY_FRACTION * waitNs;
        final Bottleneck side = clientNs > waitNs ? Bottleneck.CLIENT : Bottleneck.SERVER;
        return Diagnosis.when(
                isKnown && clientNs + waitNs >= CommonRules.DOMINANT_LATENCY_FRACTION * row.get(MEDIAN_LATENCY),
                Math.max(clientNs, waitNs) >= ASYMMETRY * Math.min(clientNs, waitNs) ? side : Bottleneck.BOTH_SIDES,
                "the client is busy for " + NumberFormats.duration(clientNs) + " per request, and waits "
                        + NumberFormats.duration(Math.max(0, waitNs)) + " for the server");
    }

    /** Returns whether the path is loopback, or an emulated link that neither drops nor queues. */
    private static boolean hasNoHiddenQueue(final Evidence row) {
        return (row.sum(RTT) == 0 || row.get(RELAY_BUSY) >= 0)
                && row.drops() == 0
                && row.sum(LINK_UTILIZATION) < CommonRules.MAX_UNQUEUED_LINK_UTILIZATION;
    }

    private static double serverCpus(final Evidence row) {
        return row.get(PROCESS_CPU) / row.get(MESSAGE_INTERVAL);
    }

    private static double loadedLatencyNs(final Evidence row) {
        return row.get(MAX_IN_FLIGHT) * row.get(MESSAGE_INTERVAL);
    }

    private static String busyText(final Evidence row) {
        return "client " + row.text(CLIENT_BUSY) + " busy"
                + (serverCpus(row) >= 0 ? ", server " + Math.round(100 * serverCpus(row)) + "% of a CPU" : "");
    }

    private static String latencyText(final Evidence row) {
        return "a request takes " + row.text(UNLOADED_LATENCY) + " alone, and "
                + NumberFormats.duration(loadedLatencyNs(row)) + " with " + Math.round(row.get(MAX_IN_FLIGHT))
                + " in flight";
    }
}
