package io.fizeau.studies.balancing;

import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.results.document.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The configuration of a load balancing loop.
 *
 * @param policy the policy spec; see {@link BalancingPolicies#newSelectors}.
 * @param fault what happens to the first server.
 * @param clientCount the number of clients, each of which sees only its own requests.
 * @param maxStalenessNs the maximum age of a client's outstanding-request counts; 0 for exact counts.
 * @param serviceTime the service time distribution.
 * @param load the target server utilization, between 0 and 1 exclusive.
 * @param messageBytes the length of each message.
 * @param seed the seed for arrivals, service times and routing.
 */
record LoadBalancingSettings(
        String policy,
        int serverCount,
        ServerFault fault,
        int clientCount,
        long maxStalenessNs,
        ServiceTime serviceTime,
        double load,
        int messageBytes,
        long seed) {
    private static final int MAX_SERVERS = 1_000;

    private static final Option<ServerFault> FAULT =
            Option.choice("fault", ServerFault.class, ServerFault.NONE, "the fault of one server");
    private static final Option<Integer> SERVERS =
            Option.integer("servers", 1, 1, MAX_SERVERS, "the number of servers");
    private static final Option<Integer> CLIENTS = Option.integer("clients", 1, 1, 10_000, "the number of clients");
    private static final Option<Duration> STALE = Option.duration(
            "stale",
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofSeconds(10),
            "the max age of an outstanding-request count");

    LoadBalancingSettings {
        BalancingPolicies.newSelectors(policy, clientCount, seed);
        final double capacity = capacity(serverCount, fault);
        if (!(load > 0)) {
            throw TransportException.badRequest("load=" + load + " must be above 0");
        }
        if (load >= capacity) {
            throw TransportException.badRequest(
                    "load=" + load + " has no steady state" + (fault == ServerFault.NONE ? "" : " with this fault")
                            + ": the queues grow without bound; choose a load below "
                            + NumberFormats.significant(capacity));
        }
        if (serviceTime.isBlocking()) {
            throw TransportException.badRequest(
                    "a simulated server has no thread that could block: remove sleep: from service");
        }
        if (serviceTime.meanNs() == 0) {
            throw TransportException.badRequest("a server without a service time has no load: set a service time");
        }
        if (messageBytes < ServerChannels.MIN_MESSAGE_BYTES) {
            throw TransportException.badRequest("messageBytes=" + messageBytes
                    + " is too short for a request: at least " + ServerChannels.MIN_MESSAGE_BYTES);
        }
    }

    /**
     * Reads the JMH parameters of {@code balancing} or {@code caching}.
     *
     * @throws TransportException if a value is invalid.
     */
    static LoadBalancingSettings of(final Map<String, String> params, final long seed) {
        try {
            return new LoadBalancingSettings(
                    params.getOrDefault("policy", "random"),
                    SERVERS.parse(params.getOrDefault(SERVERS.name(), "")),
                    FAULT.parse(params.getOrDefault(FAULT.name(), FAULT.defaultText())),
                    CLIENTS.parse(params.getOrDefault(CLIENTS.name(), CLIENTS.defaultText())),
                    STALE.parse(params.getOrDefault(STALE.name(), STALE.defaultText()))
                            .toNanos(),
                    ServiceTime.parse(params.getOrDefault("service", "none")),
                    Double.parseDouble(params.getOrDefault("load", "")),
                    Integer.parseInt(params.get("messageBytes")),
                    seed);
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest("load=" + params.get("load") + " must be a fraction, such as 0.9", e);
        }
    }

    /** Returns the pool's capacity, as a fraction of that without a fault. */
    private static double capacity(final int serverCount, final ServerFault fault) {
        return (serverCount - 1 + (fault == ServerFault.DIES ? 0 : 1 / fault.slowdown)) / serverCount;
    }

    /** Returns the utilization of the capacity that the fault leaves. */
    double loadWithFault() {
        return load / capacity(serverCount, fault);
    }

    LoadBalancingSettings withLoad(final double newLoad) {
        return new LoadBalancingSettings(
                policy, serverCount, fault, clientCount, maxStalenessNs, serviceTime, newLoad, messageBytes, seed);
    }

    double ratePerSecond() {
        return load * serverCount * 1e9 / serviceTime.meanNs();
    }

    /** Returns the factor of each server's service time. */
    List<Double> slowdowns() {
        return IntStream.range(0, serverCount)
                .mapToObj(server -> server == 0 ? fault.slowdown : 1.0)
                .toList();
    }

    List<ServerSelector> newSelectors() {
        return BalancingPolicies.newSelectors(policy, clientCount, seed);
    }
}
