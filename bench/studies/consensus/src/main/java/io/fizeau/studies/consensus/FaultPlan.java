package io.fizeau.studies.consensus;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.time.Duration;

/**
 * The fault of a failover trial, and the load under which it is injected. Immutable.
 *
 * @param duration the time from the start of the fault until a killed node is restarted, or the fault ends.
 * @param ratePerSecond the constant rate of commands.
 */
public record FaultPlan(ClusterFault fault, Duration duration, double ratePerSecond) {
    private static final int DEFAULT_ELECTION_TIMEOUTS = 7;
    /** A shorter fault would end before the election, and so limit the unavailability. */
    private static final int MIN_ELECTION_TIMEOUTS = 3;
    /** The interval between commands is the resolution of the unavailability. */
    private static final int MIN_COMMANDS_PER_TIMEOUT = 20;

    private static final int MAX_RATE_PER_SECOND = 50_000;
    private static final double NS_PER_SECOND = 1e9;
    private static final Option<Duration> FAULT_TIME = Option.duration(
            "faultTime",
            Duration.ofSeconds(1),
            Duration.ofMillis(1),
            Duration.ofSeconds(70),
            "the duration of a fault");

    /**
     * Parses and validates the parameters.
     *
     * @param faultTime a duration, or {@code auto} for a multiple of the election timeout.
     * @throws TransportException if a value is invalid for this cluster.
     */
    public static FaultPlan parse(
            final ClusterConfig config, final String fault, final String faultTime, final String rate) {
        final FaultPlan plan = new FaultPlan(
                ClusterFault.parse(fault),
                faultTime.equals("auto")
                        ? config.electionTimeout().multipliedBy(DEFAULT_ELECTION_TIMEOUTS)
                        : FAULT_TIME.parse(faultTime),
                Arrivals.parseRate(rate));
        if (config.nodeCount() < 3) {
            throw TransportException.badRequest(
                    "nodes=" + config.nodeCount() + " tolerates no fault: use at least 3 nodes");
        }
        if (plan.duration.toNanos() < MIN_ELECTION_TIMEOUTS * config.electionTimeoutNs()) {
            throw TransportException.badRequest("faultTime=" + faultTime + " may end before the election: use at least "
                    + MIN_ELECTION_TIMEOUTS + " election timeouts");
        }
        final long minRate = (long) Math.ceil(MIN_COMMANDS_PER_TIMEOUT * NS_PER_SECOND / config.electionTimeoutNs());
        if (plan.ratePerSecond < minRate || plan.ratePerSecond > MAX_RATE_PER_SECOND) {
            throw TransportException.badRequest(
                    "--rates " + rate + " must be from " + minRate + " (" + MIN_COMMANDS_PER_TIMEOUT
                            + " commands per election timeout) to " + MAX_RATE_PER_SECOND + " in the suite failover");
        }
        return plan;
    }

    long intervalNs() {
        return Math.round(NS_PER_SECOND / ratePerSecond);
    }
}
