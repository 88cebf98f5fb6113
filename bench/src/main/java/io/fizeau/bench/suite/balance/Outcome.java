package io.fizeau.bench.suite.balance;

import io.fizeau.core.latency.LatencyDistribution;

/**
 * What became of requests.
 *
 * @param latencies from when a request was due until its first answer.
 * @param requests that were sent.
 * @param copies that went to a second server.
 * @param moved requests that another server got, because the first one died.
 * @param lost requests without an answer, because no server was left.
 * @param workNs the service times of all copies that were not ended before they began.
 * @param expectedNs the mean latency that the queues should have, given the same arrivals, choices and service times; NaN if requests
 *     were ended or moved.
 */
public record Outcome(
        LatencyDistribution latencies,
        long requests,
        long copies,
        long moved,
        long lost,
        long workNs,
        double expectedNs) {}
