package io.fizeau.results.run;

import java.util.Map;

/**
 * The baseline costs of the host. A value is NaN if its probe could not run.
 *
 * @param clockCostNs the cost of one clock read.
 * @param clockTickNs the clock resolution.
 * @param unixSocketRttNsBefore the busy-spin RTT over a Unix socket before the first round.
 * @param unixSocketRttNsAfter the busy-spin RTT over a Unix socket after the last round.
 * @param connectNsBefore the duration of a TCP connect to the server's host before the first round. It involves only
 *     the kernel of that host.
 * @param connectNsAfter the duration of such a TCP connect after the last round.
 * @param notes the reason for each missing probe, keyed by probe name, and the hosts of a multi-host run, keyed by
 *     {@code network.ROLE}.
 */
public record HostProbeResults(
        double clockCostNs,
        double clockTickNs,
        double unixSocketRttNsBefore,
        double unixSocketRttNsAfter,
        double connectNsBefore,
        double connectNsAfter,
        Map<String, String> notes) {}
