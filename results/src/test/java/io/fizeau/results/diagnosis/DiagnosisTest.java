package io.fizeau.results.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    /** Both sides are idle, and a message takes 100 us. */
    private static final String DEFAULTS =
            "CLIENT_BUSY=0.1 SERVER_BUSY=0.1 MESSAGE_INTERVAL=1e5 CONNECTIONS=1 PACKETS=1 WAKE_UPS=0 ";

    @ParameterizedTest
    @CsvSource(textBlock = """
            SATURATING, LINK_RATE, LINK_UTILIZATION=0.99 RTT=2e7 QUEUE_DROPS=0.01
            SATURATING, BLOCKED_RECEIVER, HANDLER_WAIT=5e6 HANDLER_BLOCKED=0.99 SERVER_BUSY=NaN
            # The thread's own work takes the rest of its time.
            SATURATING, BLOCKED_RECEIVER, HANDLER_WAIT=5e5 HANDLER_BLOCKED=0.6 SERVER_BUSY=0.35
            SATURATING, RECEIVER, HANDLER_WAIT=1e5 HANDLER_BLOCKED=0.2 SERVER_BUSY=0.8
            # Each request has a thread of a pool, which cannot run out.
            SATURATING, RECEIVER, HANDLER_WAIT=5e6 SERVER_BUSY=0.95
            SATURATING, SENDER, HANDLER_WAIT=1e5 HANDLER_BLOCKED=0.1 CLIENT_BUSY=1
            SUSTAINED, BLOCKED_RECEIVER, HANDLER_WAIT=5e6 HANDLER_BLOCKED=0.01 MEDIAN_LATENCY=5.2e6 CLIENT_BUSY=NaN
            SUSTAINED, BLOCKED_RECEIVER, HANDLER_WAIT=5e6 HANDLER_BLOCKED=0.9 MEDIAN_LATENCY=2e7
            CLOSED_LOOP, LINK_DELAY, HANDLER_WAIT=1e6 HANDLER_BLOCKED=0.05 RTT=2e7 MEDIAN_LATENCY=2.1e7
            # A worker pool is full, has a queue, lacks CPUs, or is idle beside a full event loop.
            SATURATING, WORKER_POOL, WORKERS=4 WORKERS_BUSY=0.99 WORKER_WAIT=1e8 HANDLER_WAIT=5e6
            SUSTAINED, WORKER_POOL, WORKERS=4 WORKERS_BUSY=0.75 WORKER_WAIT=5e6 HANDLER_WAIT=5e6 MEDIAN_LATENCY=9e6
            SATURATING, CPU_SHORTAGE, WORKERS=16 WORKERS_BUSY=0.99 WORKERS_STARVED=0.85
            SATURATING, RECEIVER, WORKERS=16 WORKERS_BUSY=0.2 HANDLER_WAIT=1e5 SERVER_BUSY=0.99
            SUSTAINED, RECEIVER, WORKERS=16 WORKERS_BUSY=0.1 WORKER_WAIT=2e4 MESSAGE_INTERVAL=1e6 MEDIAN_LATENCY=1.7e6
            # Each connection takes one request at a time. A longer flight would be a queue elsewhere.
            SATURATING, CONNECTIONS, WORKERS=16 WORKERS_BUSY=0.23 CONNECTIONS=4 MESSAGE_INTERVAL=5.5e5 FLIGHT_TIME=2.2e6
            SATURATING, UNKNOWN, WORKERS=16 WORKERS_BUSY=0.23 CONNECTIONS=4 MESSAGE_INTERVAL=5.5e5 FLIGHT_TIME=9e6
            # The emulator adds over 10% to the model's time of a transfer, and little or much to the latency.
            CLOSED_LOOP, LINK_DELAY, RTT=2e7 MEDIAN_LATENCY=2.1e7 LATE_TRANSFERS=0.9 ADDED_DELAY=5e5 LARGE_MESSAGE_LATENCY=2.1e7
            CLOSED_LOOP, HARNESS, RTT=2e7 MEDIAN_LATENCY=2.6e7 LATE_TRANSFERS=0.9 ADDED_DELAY=5e6 LARGE_MESSAGE_LATENCY=2.6e7
            # The row refutes the probed rate.
            SATURATING, UNKNOWN, LINK_UTILIZATION=1.3 RTT=2e7
            CLOSED_LOOP, UNKNOWN, RTT=1e6 TRANSMISSION_TIME=4e7 MEDIAN_LATENCY=2.1e7 LINK_UTILIZATION=1.9
            # The row refutes the specified RTT.
            CLOSED_LOOP, UNKNOWN, RTT=2e6 MEDIAN_LATENCY=1.6e4
            # A real network, and an external server without counters.
            SATURATING, LOSS, RTT=2e6 NETWORK_DROPS=0.03 UNSENT_BYTES=5e4
            SATURATING, WINDOW, RTT=2e7 WINDOW=131072 BYTES_PER_RTT=110000 SERVER_BUSY=NaN
            SATURATING, UNKNOWN, RTT=2e7 WINDOW_LIMITED=0.9 SERVER_BUSY=NaN
            SATURATING, CLIENT_WINDOW, CLIENT_WINDOW=64 WINDOW_GAIN=1.7
            # The cluster saturates at 84% of the window.
            SATURATING, UNKNOWN, CLIENT_WINDOW=64 WINDOW_GAIN=1.68
            SATURATING, HARNESS, RELAY_BUSY=0.9 CLIENT_BUSY=0.9
            SATURATING, HARNESS, MESSAGE_INTERVAL=6 HARNESS_TIME=4 CLIENT_BUSY=1
            SATURATING, HARNESS, MESSAGE_INTERVAL=60 HARNESS_TIME=40 CLIENT_BUSY=1
            SATURATING, SENDER, MESSAGE_INTERVAL=9 HARNESS_TIME=1 CLIENT_BUSY=1
            SATURATING, WINDOW, RTT=2e7 WINDOW=131072 BYTES_PER_RTT=110000
            SATURATING, WINDOW, RTT=2e7 WINDOW_LIMITED=0.9 UNREAD_BYTES=0
            # A link of unknown rate may be full.
            SATURATING, UNKNOWN, RTT=2e7 WINDOW=131072 BYTES_PER_RTT=75000
            SATURATING, WINDOW, RTT=2e7 WINDOW=131072 BYTES_PER_RTT=75000 LINK_UTILIZATION=0.3
            # The library has enlarged its window.
            SATURATING, UNKNOWN, RTT=2e7 WINDOW=131072 BYTES_PER_RTT=400000
            # A slow reader also shows as rwnd_limited, whether it computes or blocks.
            SATURATING, RECEIVER, RTT=2e7 WINDOW_LIMITED=0.9 SERVER_BUSY=1
            SATURATING, RECEIVER, RTT=2e7 WINDOW_LIMITED=0.9 UNREAD_BYTES=1e6 BYTES_PER_RTT=1e5
            SATURATING, UNKNOWN, RTT=2e6 LINK_DROPS=0.01
            SATURATING, LOSS, RTT=2e6 LINK_DROPS=0.01 WINDOW=1e6 BYTES_PER_RTT=2e4
            SATURATING, LOSS, RTT=2e6 LINK_DROPS=0.03 UNSENT_BYTES=5e4
            # A pacer or a window above TCP, on a lossy link.
            SATURATING, UNKNOWN, RTT=2e6 LINK_DROPS=0.03 UNSENT_BYTES=0
            SATURATING, UNKNOWN, RTT=2e6 LINK_DROPS=0.03 UNSENT_BYTES=4e3 WINDOW=32768 BYTES_PER_RTT=11000
            # A server that fans out is the sender.
            SATURATING, SENDER, SERVER_BUSY=1 SUBSCRIBERS=4
            # Too few losses for so small a window.
            SATURATING, UNKNOWN, RTT=2e6 LINK_DROPS=0.00001 UNSENT_BYTES=5e4
            SATURATING, CPU_SHORTAGE, SERVER_RUN_QUEUE=0.5 SERVER_BUSY=0.9
            SATURATING, UNKNOWN, SERVER_RUN_QUEUE=0.4 CLIENT_RUN_QUEUE=0.4 JIT=0.8 SERVER_BUSY=0.9
            SATURATING, RECEIVER, SERVER_RUN_QUEUE=0.31 JIT=0.02 CLIENT_BUSY=0.33 SERVER_BUSY=0.93
            SATURATING, RECEIVER, CLIENT_BUSY=0.9 SERVER_BUSY=1 MEDIAN_LATENCY=5e7 FLIGHT_TIME=4.9e7
            # The server is never idle, but the client does not wait for it.
            SATURATING, SENDER, CLIENT_BUSY=1 SERVER_BUSY=1
            SATURATING, SYSTEM_CALLS, CLIENT_BUSY=1 CLIENT_KERNEL=0.8 KERNEL_TIME=1e5
            # The client waits for credits.
            SATURATING, RECEIVER, CLIENT_BUSY=0.76 SERVER_BUSY=0.99
            # A callback library's writer and the sending thread take turns, wait for a timer, or wait for the server.
            SATURATING, SENDER, CLIENT_BUSY=0.63 CLIENT_THREADS_BUSY=0.9 SERVER_BUSY=0.34
            SATURATING, UNKNOWN, CLIENT_BUSY=0.63 CLIENT_THREADS_BUSY=0.65 SERVER_BUSY=0.34
            SATURATING, RECEIVER, CLIENT_BUSY=0.63 CLIENT_THREADS_BUSY=0.9 SERVER_BUSY=0.95
            SATURATING, CACHE_COHERENCE, CLIENT_BUSY=0.9 SERVER_BUSY=0.9 CORE_TO_CORE=0.55
            SATURATING, SENDER, CLIENT_BUSY=0.9 SERVER_BUSY=0.9 CORE_TO_CORE=0.2
            CLOSED_LOOP, CACHE_COHERENCE, CORE_TO_CORE=0.57
            CLOSED_LOOP, UNKNOWN, CORE_TO_CORE=0.2
            # Aeron's empty polls are in user mode. Two slow handlers leave only the kernel time of empty polls.
            CLOSED_LOOP, SYSTEM_CALLS, CLIENT_BUSY=0.76 SERVER_BUSY=0.74 KERNEL_TIME=9e4 USER_TIME=1.1e5
            CLOSED_LOOP, UNKNOWN, CLIENT_BUSY=0.5 SERVER_BUSY=0.5 KERNEL_TIME=1e5 USER_TIME=1e5
            CLOSED_LOOP, LINK_DELAY, RTT=2e7 MEDIAN_LATENCY=2.1e7
            CLOSED_LOOP, HARNESS, RTT=2e7 MEDIAN_LATENCY=2.6e7 LATE_TRANSFERS=0.9
            CLOSED_LOOP, LINK_RATE, RTT=1e6 TRANSMISSION_TIME=2e7 MEDIAN_LATENCY=2.1e7
            CLOSED_LOOP, RECEIVER, SERVER_BUSY=0.9
            CLOSED_LOOP, WAKE_UPS, WAKE_UPS=2 USER_TIME=1e4
            # A timer, such as that of a delayed ACK.
            CLOSED_LOOP, UNKNOWN, WAKE_UPS=2 USER_TIME=1e4 MESSAGE_INTERVAL=4e7 MEDIAN_LATENCY=4e7
            # The kernel time is that of empty polls.
            CLOSED_LOOP, UNKNOWN, KERNEL_TIME=1.5e5 USER_TIME=5e4
            SUSTAINED, WINDOW, RTT=2e7 MEDIAN_LATENCY=6e7 WIRE_BYTES=1e5 MESSAGE_INTERVAL=5e8 RTO=2e8 CLIENT_BUSY=0 SERVER_BUSY=0
            CLOSED_LOOP, WINDOW, RTT=2e7 MEDIAN_LATENCY=6e7 WIRE_BYTES=1e5 WINDOW_STALLS=2
            # A batching timer delays a large message.
            CLOSED_LOOP, UNKNOWN, RTT=1e7 MEDIAN_LATENCY=3.1e7 MESSAGE_INTERVAL=3.1e7 WIRE_BYTES=7e4 RTO=2e8
            # The server pauses for 100 ms, on a link that also loses a few packets.
            SUSTAINED, UNKNOWN, RTT=2e6 MEDIAN_LATENCY=2.3e6 TAIL_LATENCY=9.5e7 MESSAGE_INTERVAL=5e5 LINK_DROPS=0.002 TIMEOUTS=0
            # A packet waits behind a bulk flow, or for a trace's next delivery opportunity.
            SUSTAINED, LINK_QUEUE, RTT=2e6 MEDIAN_LATENCY=2.4e7 QUEUE_DELAY=2.2e7 LINK_UTILIZATION=0.99
            CLOSED_LOOP, LINK_RATE, RTT=2e6 MEDIAN_LATENCY=2.4e7 QUEUE_DELAY=2.2e7 LINK_UTILIZATION=0.03
            # Nagle's algorithm.
            SUSTAINED, UNKNOWN, MEDIAN_LATENCY=2.1e5 MESSAGE_INTERVAL=2e5
            SUSTAINED, LOSS, RTT=2e7 MEDIAN_LATENCY=2e7 TAIL_LATENCY=5e7 LINK_DROPS=0.02 RETRANSMISSIONS=0.02
            SUSTAINED, OFFERED_RATE, MEDIAN_LATENCY=2e4
            SUSTAINED, UNKNOWN, MEDIAN_LATENCY=5e6
            # A tail far above the median needs its own cause.
            SUSTAINED, OFFERED_RATE, MEDIAN_LATENCY=2e4 TAIL_LATENCY=9e4
            SUSTAINED, UNKNOWN, MEDIAN_LATENCY=2e4 TAIL_LATENCY=4.5e6
            SUSTAINED, LINK_DELAY, RTT=2e6 MEDIAN_LATENCY=2.2e6 TAIL_LATENCY=3e6
            SUSTAINED, LINK_RATE, RTT=2e6 MEDIAN_LATENCY=2.2e6 TAIL_LATENCY=8e7 QUEUE_DELAY=2e7
            SUSTAINED, UNKNOWN, RTT=2e6 MEDIAN_LATENCY=2.2e6 TAIL_LATENCY=8e7 QUEUE_DELAY=1e6
            # Large messages on another connection fill the link's queue, or are too rare for that.
            SUSTAINED, LINK_RATE, RTT=2e7 MEDIAN_LATENCY=2e7 TAIL_LATENCY=4e7 QUEUE_DELAY=2e6 MAX_TRANSMISSION_TIME=1e8 LINK_UTILIZATION=0.2
            SUSTAINED, UNKNOWN, RTT=2e7 MEDIAN_LATENCY=2e7 TAIL_LATENCY=4e7 QUEUE_DELAY=2e5 MAX_TRANSMISSION_TIME=1e8 LINK_UTILIZATION=0.05
            SUSTAINED, RECEIVER, SERVER_BUSY=0.9 MEDIAN_LATENCY=5e5 TAIL_LATENCY=3e6
            SUSTAINED, UNKNOWN, SERVER_BUSY=0.9 MEDIAN_LATENCY=5e5 TAIL_LATENCY=1e8
            # The socket overflows while the handler sleeps, or with each large message.
            SUSTAINED, UNKNOWN, MEDIAN_LATENCY=2e4 TAIL_LATENCY=3e8 SOCKET_DROPS=0.03 RETRANSMISSIONS=0.01
            SUSTAINED, LOSS, MEDIAN_LATENCY=2e4 TAIL_LATENCY=3e7 SOCKET_DROPS=0.03 RETRANSMISSIONS=0.01 PACKETS=200
            # A CPU quota stops the threads, which then look late or preempted. Rare or brief throttling explains neither.
            SATURATING, CPU_QUOTA, THROTTLED=1 CLIENT_RUN_QUEUE=0.25 CLIENT_BUSY=0.8
            SATURATING, SENDER, THROTTLED=1 CLIENT_RUN_QUEUE=0.02 CLIENT_BUSY=0.98
            SATURATING, CPU_SHORTAGE, THROTTLED=0.02 SERVER_RUN_QUEUE=0.5
            SUSTAINED, CPU_QUOTA, THROTTLED=1 MEDIAN_LATENCY=1e7 SCHEDULE_LAG=9e6
            SUSTAINED, CPU_QUOTA, THROTTLED=1 MEDIAN_LATENCY=2e4 TAIL_LATENCY=2.4e7 TAIL_LAG=2.3e7
            SUSTAINED, HARNESS, THROTTLED=0.02 MEDIAN_LATENCY=2e4 TAIL_LATENCY=2.4e7 TAIL_LAG=2.3e7
            # A burst overflows the socket of an idle server. A saturated server is the cause of its drops.
            SATURATING, LOSS, SOCKET_DROPS=0.5 RETRANSMISSIONS=0 FLIGHT_TIME=5e6
            SATURATING, RECEIVER, SOCKET_DROPS=0.5 RETRANSMISSIONS=0 FLIGHT_TIME=5e6 SERVER_BUSY=1
            # A burst queues at the server, at the client, or at neither.
            SUSTAINED, RECEIVER, SERVER_BUSY=0.25 IN_FLIGHT_TIME=2.7e4 MEDIAN_LATENCY=1.3e7 FLIGHT_TIME=1e7
            SUSTAINED, RECEIVER, SERVER_BUSY=0.25 IN_FLIGHT_TIME=2.7e4 MEDIAN_LATENCY=1.3e7 FLIGHT_TIME=1e7 TAIL_LATENCY=2.6e7
            SUSTAINED, SENDER, IN_FLIGHT_TIME=1.1e4 MEDIAN_LATENCY=5e6 FLIGHT_TIME=1e4
            SUSTAINED, UNKNOWN, SERVER_BUSY=0.25 IN_FLIGHT_TIME=9e4 MEDIAN_LATENCY=1.3e7 FLIGHT_TIME=1e7
            # A handler is sometimes slow, or the server is idle during a pause.
            SUSTAINED, RECEIVER, SERVER_BUSY=0.4 IN_FLIGHT_TIME=4.05e4 MEDIAN_LATENCY=5e4 TAIL_LATENCY=7e7
            SUSTAINED, UNKNOWN, SERVER_BUSY=0.4 IN_FLIGHT_TIME=4.5e4 MEDIAN_LATENCY=5e4 TAIL_LATENCY=7e7
            # As on macOS.
            SUSTAINED, UNKNOWN, MEDIAN_LATENCY=2e4 CLIENT_BUSY=NaN
            """)
    void shouldNameTheBottleneckThatTheCountersShow(Load load, Bottleneck expected, String counters) {
        Map<Counter, Double> values = new EnumMap<>(Counter.class);
        TailLatency tail = TailLatency.NONE;
        for (String pair : (DEFAULTS + counters).split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts[0].equals("TAIL_LATENCY")) {
                tail = new TailLatency("p99", Double.parseDouble(parts[1]), 0.01, Double.NaN, List.of());
            } else if (parts[0].equals("TAIL_LAG")) {
                tail = new TailLatency("p99", tail.valueNs(), 0.01, Double.parseDouble(parts[1]), List.of());
            } else {
                values.put(Counter.valueOf(parts[0]), Double.valueOf(parts[1]));
            }
        }
        assertThat(Diagnosis.of(new Evidence(load, tail, values)).bottleneck()).isEqualTo(expected);
    }
}
