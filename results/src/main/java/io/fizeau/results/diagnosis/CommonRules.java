package io.fizeau.results.diagnosis;

import static io.fizeau.results.diagnosis.Counter.CLIENT_BUSY;
import static io.fizeau.results.diagnosis.Counter.CLIENT_KERNEL;
import static io.fizeau.results.diagnosis.Counter.CLIENT_RUN_QUEUE;
import static io.fizeau.results.diagnosis.Counter.KERNEL_TIME;
import static io.fizeau.results.diagnosis.Counter.LINK_DROPS;
import static io.fizeau.results.diagnosis.Counter.MEDIAN_LATENCY;
import static io.fizeau.results.diagnosis.Counter.MESSAGE_INTERVAL;
import static io.fizeau.results.diagnosis.Counter.PACKETS;
import static io.fizeau.results.diagnosis.Counter.QUEUE_DROPS;
import static io.fizeau.results.diagnosis.Counter.RELAY_BUSY;
import static io.fizeau.results.diagnosis.Counter.RETRANSMISSIONS;
import static io.fizeau.results.diagnosis.Counter.SCHEDULE_LAG;
import static io.fizeau.results.diagnosis.Counter.SERVER_BUSY;
import static io.fizeau.results.diagnosis.Counter.SERVER_KERNEL;
import static io.fizeau.results.diagnosis.Counter.SERVER_RUN_QUEUE;
import static io.fizeau.results.diagnosis.Counter.SOCKET_DROPS;
import static io.fizeau.results.diagnosis.Counter.WAKE_UPS;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.LinkLoad;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The rules that apply to both a rate and a latency. Stateless. */
final class CommonRules {
    /** The fraction of a latency from which one of its parts dominates it. */
    static final double DOMINANT_LATENCY_FRACTION = 0.6;

    /** A thread that is busy for less than this fraction of its time counts as idle. */
    static final double MAX_IDLE_BUSY_FRACTION = 0.6;

    /** A link with less than this utilisation delays few packets in its queue. */
    static final double MAX_UNQUEUED_LINK_UTILIZATION = 0.6;

    /** The wake-ups per message from which threads block for most messages. */
    static final double FREQUENT_WAKE_UPS_PER_MESSAGE = 0.6;

    /** The share of its time from which a thread has no capacity left. Host stalls can take the rest. */
    static final double SATURATED = 0.75;

    /** The share of a thread's CPU time from which the kernel is its main cost. */
    static final double MOSTLY_KERNEL = 0.5;

    /** The utilisation from which most random arrivals find a thread occupied. */
    private static final double QUEUEING_UTILIZATION = 0.5;

    /** A pool whose mean queueing time is this fraction of p50 lets many requests wait. */
    private static final double QUEUED_LATENCY_FRACTION = 0.25;

    /** A thread that shares its CPU with another busy one waits for half of the time. */
    private static final double LONG_RUN_QUEUE = 0.3;

    /** Compilers that use less of a CPU do not distort the other counters. */
    private static final double BUSY_JIT = 0.1;

    /** A throttled cgroup stops for a part of the period, so its periods must be this much more frequent than the slow messages. */
    private static final double THROTTLED_PERIODS_PER_SLOW_FRACTION = 10;

    /** The fraction of a quota's periods from which throttling is the rule. */
    private static final double MOSTLY_THROTTLED = 0.5;

    /** A quota that stops the threads for less of the time does not limit a rate. */
    private static final double MIN_THROTTLED_TIME = 0.1;

    private CommonRules() {}

    /** A CPU quota stops every thread, which then looks late or preempted. So it replaces the diagnosis of such a wait. */
    static Diagnosis ofWaitForCpu(final Evidence row, final Diagnosis symptom) {
        final double minFraction = row.tail().isPresent()
                ? Math.min(
                        MOSTLY_THROTTLED,
                        THROTTLED_PERIODS_PER_SLOW_FRACTION * row.tail().fraction())
                : MOSTLY_THROTTLED;
        return row.get(Counter.THROTTLED) >= minFraction ? throttling(row) : symptom;
    }

    /** Applies to a rate. The kernel counts the throttled time as a wait in the run queue. */
    static Optional<Diagnosis> quota(final Evidence row) {
        return Optional.of(throttling(row))
                .filter(any -> row.get(Counter.THROTTLED) >= MOSTLY_THROTTLED
                        && Math.max(row.sum(CLIENT_RUN_QUEUE), row.sum(SERVER_RUN_QUEUE)) >= MIN_THROTTLED_TIME);
    }

    private static Diagnosis throttling(final Evidence row) {
        return new Diagnosis(
                Bottleneck.CPU_QUOTA, "the cgroup is throttled in " + row.text(Counter.THROTTLED) + " of its periods");
    }

    /** Tells a worker pool from the event loop: its threads are seldom free, or the wait for one makes much of the latency. */
    static Optional<Diagnosis> workerPool(final Evidence row) {
        final double busy = row.get(Counter.WORKERS_BUSY);
        final double waitNs = row.get(Counter.WORKER_WAIT);
        final boolean hasQueue = row.load() == Load.SUSTAINED
                && waitNs
                        >= Math.max(LatencyRules.MAX_UNEXPLAINED_NS, QUEUED_LATENCY_FRACTION * row.get(MEDIAN_LATENCY))
                && row.sum(SERVER_BUSY) < busy;
        final String text = "the " + Math.round(row.get(Counter.WORKERS)) + " workers are "
                + row.text(Counter.WORKERS_BUSY) + " busy";
        final boolean isStarved = row.get(Counter.WORKERS_STARVED) >= LONG_RUN_QUEUE * busy;
        return Diagnosis.when(
                row.load() != Load.CLOSED_LOOP && (busy >= SATURATED || hasQueue),
                isStarved ? Bottleneck.CPU_SHORTAGE : Bottleneck.WORKER_POOL,
                text
                        + (isStarved
                                ? ", and wait for a CPU for " + row.text(Counter.WORKERS_STARVED) + " of the time"
                                : ", a request waits " + row.text(Counter.WORKER_WAIT)
                                        + " for one, and the event loop is " + row.text(SERVER_BUSY) + " busy"));
    }

    /** Applies if a pool has about one request of each connection, and no more are in flight: the protocol takes one at a time. */
    static Optional<Diagnosis> busyConnections(final Evidence row) {
        final double connections = row.get(Counter.CONNECTIONS);
        final double atWorkersOrOnLink = row.get(Counter.WORKERS_BUSY) * row.get(Counter.WORKERS)
                + row.sum(Counter.RTT) / row.get(MESSAGE_INTERVAL);
        return Diagnosis.when(
                row.load() == Load.SATURATING
                        && atWorkersOrOnLink >= DOMINANT_LATENCY_FRACTION * connections
                        && SATURATED * row.get(Counter.FLIGHT_TIME) / row.get(MESSAGE_INTERVAL) <= connections,
                Bottleneck.CONNECTIONS,
                "each of the " + Math.round(connections) + " has one request in flight, and the workers are "
                        + row.text(Counter.WORKERS_BUSY) + " busy");
    }

    /** Applies if a worker's time for a message dominates the latency. No counter of the event loop has that time. */
    static Optional<Diagnosis> workerTime(final Evidence row) {
        final double timeNs = row.get(Counter.WORKERS_BUSY) * row.get(Counter.WORKERS) * row.get(MESSAGE_INTERVAL);
        return Diagnosis.when(
                row.load() != Load.SATURATING && timeNs >= DOMINANT_LATENCY_FRACTION * row.get(MEDIAN_LATENCY),
                Bottleneck.RECEIVER,
                "a worker takes " + NumberFormats.duration(timeNs) + " per message");
    }

    /** A blocked handler uses no CPU, so no other counter shows it. It is the limit by its own wait, or by the queue behind it. */
    static Optional<Diagnosis> blockedHandler(final Evidence row) {
        final double waitNs = row.get(Counter.HANDLER_WAIT);
        final double dominantNs = DOMINANT_LATENCY_FRACTION * row.get(MEDIAN_LATENCY);
        final double blocked = row.get(Counter.HANDLER_BLOCKED);
        final boolean isMainLoad = blocked >= Math.max(row.sum(CLIENT_BUSY), row.sum(SERVER_BUSY));
        final double utilization = blocked + row.sum(SERVER_BUSY);
        final boolean hasQueue =
                utilization >= QUEUEING_UTILIZATION || utilization >= SATURATED * row.inFlightFraction();
        final boolean applies = switch (row.load()) {
            case SATURATING -> isMainLoad && utilization >= SATURATED;
            case SUSTAINED ->
                waitNs >= dominantNs || (isMainLoad && hasQueue && row.sum(Counter.RTT, SCHEDULE_LAG) < dominantNs);
            case CLOSED_LOOP -> waitNs >= dominantNs;
        };
        return Diagnosis.when(
                applies,
                Bottleneck.BLOCKED_RECEIVER,
                "its handler blocks for " + row.text(Counter.HANDLER_WAIT) + " per message"
                        + (blocked > 0
                                ? ", which is " + row.text(Counter.HANDLER_BLOCKED) + " of its thread's time"
                                : ""));
    }

    static Optional<Diagnosis> emulator(final Evidence row) {
        return Diagnosis.when(
                row.get(RELAY_BUSY) > LinkLoad.MAX_RELAY_BUSY,
                Bottleneck.HARNESS,
                "the link emulator is busy for " + row.text(RELAY_BUSY) + " of the time");
    }

    static Optional<Diagnosis> generator(final Evidence row) {
        return Diagnosis.when(
                        row.get(SCHEDULE_LAG) >= DOMINANT_LATENCY_FRACTION * row.get(MEDIAN_LATENCY),
                        Bottleneck.HARNESS,
                        "the load generator is " + row.text(SCHEDULE_LAG) + " late, of a p50 of "
                                + row.text(MEDIAN_LATENCY))
                .map(found -> ofWaitForCpu(row, found));
    }

    static Optional<Diagnosis> cpuShortage(final Evidence row) {
        final boolean isServer = row.get(SERVER_RUN_QUEUE) > row.sum(CLIENT_RUN_QUEUE);
        final Counter wait = isServer ? SERVER_RUN_QUEUE : CLIENT_RUN_QUEUE;
        if (row.get(wait) >= LONG_RUN_QUEUE
                && row.sum(CLIENT_RUN_QUEUE, SERVER_RUN_QUEUE) - row.sum(Counter.JIT) < LONG_RUN_QUEUE) {
            return Diagnosis.when(
                    row.get(Counter.JIT) >= BUSY_JIT,
                    Bottleneck.UNKNOWN,
                    "the JIT compilers still competed for the CPUs");
        }
        return Diagnosis.when(
                        row.get(wait) >= LONG_RUN_QUEUE,
                        Bottleneck.CPU_SHORTAGE,
                        (isServer ? "the server" : "the client") + " waits in the run queue for " + row.text(wait)
                                + " of the time")
                .map(found -> ofWaitForCpu(row, found));
    }

    /** Names a side whose thread is the limit, or the kernel if that takes most of a saturated thread. */
    static Optional<Diagnosis> side(final Evidence row, final boolean isServer, final boolean applies) {
        final Counter kernel = isServer ? SERVER_KERNEL : CLIENT_KERNEL;
        if (row.get(isServer ? SERVER_BUSY : CLIENT_BUSY) >= SATURATED
                && row.get(kernel) >= MOSTLY_KERNEL
                && row.get(KERNEL_TIME) >= MOSTLY_KERNEL * SATURATED * row.get(MESSAGE_INTERVAL)
                && row.get(WAKE_UPS) < MOSTLY_KERNEL) {
            return Diagnosis.when(
                    applies,
                    Bottleneck.SYSTEM_CALLS,
                    (isServer ? "the server" : "the client") + " is CPU-bound with " + row.text(kernel) + " kernel time"
                            + (row.get(PACKETS) > 0
                                    ? ", at " + NumberFormats.significant(1 / row.get(PACKETS)) + " messages per packet"
                                    : ""));
        }
        return Diagnosis.when(
                applies,
                isServer == row.isFanOut() ? Bottleneck.SENDER : Bottleneck.RECEIVER,
                busyText(row) + "; " + (isServer ? "the server" : "the client") + " takes "
                        + NumberFormats.duration(
                                row.get(isServer ? SERVER_BUSY : CLIENT_BUSY) * row.get(MESSAGE_INTERVAL))
                        + " per message");
    }

    /** Returns whether a side is busy for most of the time in which an open loop has a message in flight. */
    static boolean isSaturatedInFlight(final Evidence row, final boolean isServer) {
        return row.get(isServer ? SERVER_BUSY : CLIENT_BUSY) >= SATURATED * row.inFlightFraction();
    }

    static String inFlightText(final Evidence row) {
        return busyText(row) + "; messages are in flight for " + Math.round(100 * row.inFlightFraction())
                + "% of the time";
    }

    static String busyText(final Evidence row) {
        return "client " + row.text(CLIENT_BUSY) + " busy"
                + (Double.isNaN(row.get(SERVER_BUSY)) ? "" : ", server " + row.text(SERVER_BUSY));
    }

    /** Says where most packets were dropped. */
    static String lossText(final Evidence row) {
        final Map<Counter, String> places = new EnumMap<>(Map.of(
                LINK_DROPS,
                "the link",
                QUEUE_DROPS,
                "the bottleneck",
                Counter.NETWORK_DROPS,
                "the network",
                SOCKET_DROPS,
                "a full socket buffer"));
        final Counter most = Collections.max(places.keySet(), Comparator.comparingDouble(row::sum));
        return places.get(most) + " drops " + NumberFormats.count(1000 * row.sum(most)) + " packets per 1000 messages"
                + (row.get(RETRANSMISSIONS) > 0
                        ? ", with " + NumberFormats.count(1000 * row.get(RETRANSMISSIONS))
                                + (row.get(Counter.ANSWERED_NAKS) > 0 ? " answered NAKs" : " retransmissions")
                        : "");
    }
}
