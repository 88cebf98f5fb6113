package io.fizeau.studies.balancing;

import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.error.TransportException;
import java.util.List;

/**
 * The configuration of a load balancing loop.
 *
 * @param policy the policy spec; see {@link BalancingPolicies#newSelectors}.
 * @param slowdowns each server's service time multiplier.
 * @param clientCount the number of clients, each of which sees only its own requests.
 * @param maxStalenessNs the maximum age of a client's outstanding-request counts; 0 for exact counts.
 * @param serviceTime the service time distribution.
 * @param load the target server utilization, between 0 and 1 exclusive.
 * @param messageBytes the length of each message.
 * @param seed the seed for arrivals, service times and routing.
 */
public record LoadBalancingSettings(
        String policy,
        List<Double> slowdowns,
        int clientCount,
        long maxStalenessNs,
        ServiceTime serviceTime,
        double load,
        int messageBytes,
        long seed) {
    private static final int MAX_SERVERS = 1_000;

    /** Validates the settings and copies the list. */
    public LoadBalancingSettings {
        slowdowns = List.copyOf(slowdowns);
        TransportException.requireInRange("servers", slowdowns.size(), 1, MAX_SERVERS);
        BalancingPolicies.newSelectors(policy, clientCount, seed);
        if (!(load > 0 && load < 1)) {
            throw TransportException.badRequest("load=" + load + " has no steady state: the queues grow without bound;"
                    + " choose a load above 0 and below 1");
        }
        if (serviceTime.meanNs() == 0) {
            throw TransportException.badRequest("a server without a service time has no load: set a service time");
        }
        if (messageBytes < ServerChannels.MIN_MESSAGE_BYTES) {
            throw TransportException.badRequest("messageBytes=" + messageBytes
                    + " is too short for a request: at least " + ServerChannels.MIN_MESSAGE_BYTES);
        }
    }
}
