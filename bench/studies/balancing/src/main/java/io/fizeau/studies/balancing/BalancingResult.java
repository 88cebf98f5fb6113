package io.fizeau.studies.balancing;

import io.fizeau.bench.common.latency.LatencyDistribution;
import java.util.List;

/**
 * The results of a load balancing phase.
 *
 * @param latencies the times from the intended send time to the first response.
 * @param requests the number of completed requests.
 * @param duplicates the number of duplicates sent to a second server.
 * @param rerouted the number of requests rerouted because their server died.
 * @param lost the number of requests lost because no server was up.
 * @param workNs the total service time of all attempts that were not cancelled.
 * @param expectedNs the mean latency that the queue model predicts from the same arrivals, routing and service times;
 *     NaN if requests were cancelled or rerouted.
 * @param standingQueueFraction the longest {@link io.fizeau.bench.fork.load.StandingQueue} of any server, from 0 to 1.
 * @param requestsByServer the requests that each server got, without duplicates and including the lead-in.
 */
public record BalancingResult(
        LatencyDistribution latencies,
        long requests,
        long duplicates,
        long rerouted,
        long lost,
        long workNs,
        double expectedNs,
        double standingQueueFraction,
        List<Long> requestsByServer) {}
