package io.fizeau.studies.balancing;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The time scales of a pool's queues. They are those of independent M/G/1 queues, to which random routing leads; other policies
 * vary less. The variance is that of M/M/1, scaled by the residual service time (Whitt, Planning Queueing Simulations, 1989).
 *
 * @param iteration the whole seconds in which an iteration has a sufficient lead-in, and a mean with a standard error of 7%.
 * @param transientDelayNs a queueing delay that random bursts rarely exceed.
 */
record QueueTimes(Duration iteration, long transientDelayNs) {
    /** The first part of each iteration, which only fills the queues. */
    static final double LEAD_IN_FRACTION = 0.1;

    private static final double STANDARD_ERROR = 0.07;

    /** An exponential delay exceeds so many means with a probability of 1 in 22,000. */
    private static final double RARE_DELAY_MEANS = 10;

    /** Random routing gives no server so many standard deviations more requests than the mean. */
    private static final double SKEW_DEVIATIONS = 6;

    /** Keeps the times finite at a utilization of exactly 1. */
    private static final double MIN_HEADROOM = 0.001;

    /** Returns the times that the parameters imply, if the policy prefers no server. */
    static QueueTimes of(final LoadBalancingSettings settings) {
        return of(settings, Collections.nCopies(settings.serverCount(), 1L));
    }

    /**
     * Returns the times for the routing that took place. An overloaded server takes as long to show its overload as one with that
     * much headroom takes to settle.
     */
    static QueueTimes of(final LoadBalancingSettings settings, final List<Long> requestsByServer) {
        final double meanCount =
                requestsByServer.stream().mapToLong(Long::longValue).average().orElseThrow();
        final boolean isSkewed = Collections.max(requestsByServer) > meanCount + SKEW_DEVIATIONS * Math.sqrt(meanCount);
        final ServerSelector selector = settings.newSelectors().get(0);
        final boolean sharesLoad = settings.fault() == ServerFault.DIES
                || (selector.avoidsBusyServers() && (settings.clientCount() == 1 || selector.isShareable()));
        final List<Double> slowdowns = settings.slowdowns();
        double length = 0;
        double varianceNs = 0;
        double relaxationNs = 0;
        double delayNs = 0;
        for (int server = 0; server < slowdowns.size(); server++) {
            final double slowdown = sharesLoad ? 1 : slowdowns.get(server);
            final double weight = isSkewed ? requestsByServer.get(server) / meanCount : 1;
            final double utilization = sharesLoad ? settings.loadWithFault() : settings.load() * slowdown * weight;
            final double headroom = Math.max(MIN_HEADROOM, Math.abs(1 - utilization));
            final double residualNs = settings.serviceTime().meanResidualNs() * slowdown;
            length += utilization / headroom;
            varianceNs += 2 * utilization * (1 + utilization) * residualNs / Math.pow(headroom, 4);
            relaxationNs = Math.max(relaxationNs, 2 * residualNs / (headroom * headroom));
            delayNs = Math.max(delayNs, residualNs / headroom);
        }
        // With stale counts, the clients flood one server after another.
        final double herdingNs = (double) settings.maxStalenessNs() * settings.serverCount();
        final double iterationNs = Math.max(
                varianceNs / Math.pow(STANDARD_ERROR * length, 2) / (1 - LEAD_IN_FRACTION),
                (relaxationNs + herdingNs) / LEAD_IN_FRACTION);
        return new QueueTimes(Duration.ofSeconds((long) Math.ceil(iterationNs / 1e9)), (long)
                (RARE_DELAY_MEANS * delayNs + herdingNs));
    }
}
