package io.fizeau.results.diagnosis;

import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;

/** The inputs of a diagnosis. A value with the unit {@code /op} is per message, and a fraction is of the measured time. */
@SuppressWarnings("ImmutableEnumChecker") // a metric is immutable
public enum Counter {
    /** The measured time divided by the messages. */
    MESSAGE_INTERVAL("messages:interval", "ns"),
    /** The time in which an open loop had at least one message in flight. */
    IN_FLIGHT_TIME("client:inFlight.norm", "ns/op"),
    /** The time to write and check a message of a stream without any transport. */
    HARNESS_TIME("harness:time.norm", "ns/op"),
    /** The fraction of p50, or of the time per message, that cache line transfers take. It is derived from the core-to-core latencies of the slices. */
    CORE_TO_CORE(Metrics.fraction("host:coreToCore")),
    /** The connections of the client. */
    CONNECTIONS("client:connections", "connections"),
    /** The subscribers to which the server sends a copy of each message; absent if it only responds or consumes. */
    SUBSCRIBERS("server:subscribers", "connections"),
    /** The most requests in flight; absent unless the server gets a fixed request. */
    MAX_IN_FLIGHT("client:maxInFlight", "requests"),
    /** The mean latency of such a request while it is the only one; absent unless the load has reached that maximum. */
    UNLOADED_LATENCY("client:unloadedLatency", "ns"),
    /** The commands that the client of a cluster keeps in flight. */
    CLIENT_WINDOW("client:window", "commands"),
    /** The rate with that window, divided by the rate with half of it. */
    WINDOW_GAIN("client:windowGain", "factor"),
    /** The CPUs that a managed server with such a request may use. */
    SERVER_CPUS("server:cpus", "CPUs"),
    /** The CPU time of the managed process. */
    PROCESS_CPU(Metrics.PROCESS_CPU),
    /** The time in which the sending thread ran, except for its waiting; or the busy time of its transport's blocking threads, if that is more. */
    CLIENT_BUSY(Metrics.fraction("client:busy")),
    /** The sum of those two; absent without such threads. */
    CLIENT_THREADS_BUSY(Metrics.fraction("client:threadsBusy")),
    /** The time of the handler's thread outside empty polls, or its CPU time if it blocks. Other blocking threads count likewise. */
    SERVER_BUSY(Metrics.fraction("server:busy")),
    /** The mean time for which the server's handler blocked for a message; absent unless the service time blocks. */
    HANDLER_WAIT(Metrics.HANDLER_WAIT),
    /** The mean time for which a thread is blocked in the handler; absent if each request has a thread, so that none waits for one. */
    HANDLER_BLOCKED(Metrics.fraction("server:handlerBlocked")),
    /** The threads of the server's worker pool; absent without one, as are the next three. */
    WORKERS("server:workers", "threads"),

    /** The mean time in which a worker had a task. */
    WORKERS_BUSY(Metrics.fraction("server:workersBusy")),

    /** The mean time in which a worker had a task, but neither ran nor slept in the handler. */
    WORKERS_STARVED(Metrics.fraction("server:workersStarved")),

    /** The mean time of a task in the pool's queue, including the wake-up of its worker. */
    WORKER_WAIT("server:workerWait", "ns"),

    /** The time in which the sending thread was runnable without a CPU, unless it had yielded to its library's threads. */
    CLIENT_RUN_QUEUE(Metrics.fraction("client:runQueue")),
    /** The same for the handler's thread. */
    SERVER_RUN_QUEUE(Metrics.fraction("server:runQueue")),
    /** See {@link StallMetrics#THROTTLED}. */
    THROTTLED(Metrics.fraction(StallMetrics.THROTTLED)),
    /** The kernel's share of the client's CPU time. */
    CLIENT_KERNEL(Metrics.fraction("client:kernel")),
    /** The kernel's share of the server's CPU time. */
    SERVER_KERNEL(Metrics.fraction("server:kernel")),
    /** The user time of both processes, including empty polls. */
    USER_TIME("cpu:user.norm", "ns/op"),
    /** The kernel time of both processes, including empty polls. */
    KERNEL_TIME("cpu:kernel.norm", "ns/op"),
    /** The voluntary context switches of both processes. */
    WAKE_UPS("cpu:wakeUps.norm", "#/op"),
    /** All context switches of both processes. */
    CONTEXT_SWITCHES("cpu:switches.norm", "#/op"),
    /** The bytes on the network device, in both directions and with all headers. */
    WIRE_BYTES("wire:bytes.norm", "B/op"),
    /** The packets on the network device, in both directions. */
    PACKETS("wire:packets.norm", "#/op"),
    /** The retransmissions that the protocol reports. */
    RETRANSMISSIONS("wire:retransmissions.norm", "#/op"),
    /** The NAKs for which Aeron retransmitted one or more packets. */
    ANSWERED_NAKS("wire:naksAnswered.norm", "#/op"),
    /** The datagrams that found a receive buffer full. */
    SOCKET_DROPS("socket:drops.norm", "#/op"),
    /** The bytes in the server's TCP socket at the end of the measurement. */
    UNREAD_BYTES("socket:unread", "B"),
    /** The bytes in the client's TCP socket that were not sent at the end of the measurement. */
    UNSENT_BYTES("socket:unsent", "B"),
    /** TCP's retransmission timeout. */
    RTO("socket:rto", "ns"),
    /** How often that timer expired. */
    TIMEOUTS("socket:timeouts.norm", "#/op"),
    /** TCP's {@code rwnd_limited} plus {@code sndbuf_limited}. */
    WINDOW_LIMITED(Metrics.fraction("socket:windowLimited")),
    /** How often the sender's position reached the limit that the receiver had granted. */
    WINDOW_STALLS("socket:windowStalls.norm", "#/op"),
    /** The RTT of the path with empty queues: configured, probed, stated, or else the minimum that the connection has seen. */
    RTT("link:rtt", "ns"),
    /** See {@link LinkLoad#DROPS}. */
    LINK_DROPS(LinkLoad.DROPS),
    /** The packets that the link's bottleneck dropped. */
    QUEUE_DROPS("link:queueDrops.norm", "#/op"),
    /** The packets that a real network lost, for any reason. It is inferred from the retransmissions. */
    NETWORK_DROPS("network:drops.norm", "#/op"),
    /** The serialisation delay at the link's rate, in both directions. */
    TRANSMISSION_TIME("link:transmission.norm", "ns/op"),
    /** The serialisation delay of the largest request and the largest response; absent unless there are several size classes. */
    MAX_TRANSMISSION_TIME("link:maxTransmission", "ns"),
    /** The median delay that a changing rate adds to the load of an open loop, if that is a steady flow in an unbounded queue. */
    MEDIAN_DIP_DELAY("link:dipDelay.median", "ns"),
    /** The longest such delay. */
    MAX_DIP_DELAY("link:dipDelay.longest", "ns"),
    /** See {@link LinkLoad#QUEUE_DELAY}. */
    QUEUE_DELAY(LinkLoad.QUEUE_DELAY),
    /** See {@link LinkLoad#UTILIZATION}. */
    LINK_UTILIZATION(LinkLoad.UTILIZATION),
    /** See {@link LinkLoad#RELAY_BUSY}. */
    RELAY_BUSY(LinkLoad.RELAY_BUSY),
    /** See {@link LinkLoad#LATE_TRANSFERS}. */
    LATE_TRANSFERS(LinkLoad.LATE_TRANSFERS),

    /** See {@link LinkLoad#ADDED_DELAY}. */
    ADDED_DELAY(LinkLoad.ADDED_DELAY),

    /** The median latency of the largest size class, or else of all messages. It is derived from those. */
    LARGE_MESSAGE_LATENCY("largest:latency", "ns"),
    /** See {@link LinkLoad#BYTES_PER_RTT}. */
    BYTES_PER_RTT(LinkLoad.BYTES_PER_RTT),
    /** See {@link LinkLoad#WINDOW}. */
    WINDOW(LinkLoad.WINDOW),
    /** The median latency. */
    MEDIAN_LATENCY(Metrics.P50),
    /** The median time for which a message waited for the load generator. */
    SCHEDULE_LAG(Metrics.percentile("scheduleLag:p50")),
    /** The median time from the acceptance of a message to its response, in an open loop. */
    FLIGHT_TIME(Metrics.percentile("flight:p50")),
    /** The CPUs that the JIT compilers used. */
    JIT(Metrics.fraction(WarmUpMetrics.JIT)),
    /** The CPUs that both processes used outside their measuring threads, as for compilation and GC. */
    OTHER_THREADS(Metrics.fraction("cpu:otherThreads")),
    /** The messages of a fan-out that were late while a subscriber for which the server waits was even further behind. */
    BLOCKED(Metrics.fraction("fanout:blocked")),
    /** See {@link Metrics#BLOCKING_QUEUE}. */
    BLOCKING_QUEUE(Metrics.BLOCKING_QUEUE);

    private final Metric metric;

    Counter(final String id, final String unit) {
        this(Metric.descriptive(id, unit));
    }

    Counter(final Metric metric) {
        this.metric = metric;
    }

    /** Returns the metric under which a fork stores it. */
    public Metric metric() {
        return metric;
    }
}
