package io.fizeau.results.run;

import java.util.Map;

/**
 * The baseline costs of the host. A value is NaN if its probe could not run.
 *
 * @param clockCostNs the cost of one clock read.
 * @param clockTickNs the clock resolution.
 * @param unixSocketRttNsBefore the busy-spin RTT over a Unix socket before the first round.
 * @param unixSocketRttNsAfter that RTT after the last round.
 * @param connectNsBefore the time of a TCP connect to the server's host, handled by its kernel alone, before the
 *     first round.
 * @param connectNsAfter that time after the last round.
 * @param notes the reason for each missing probe, by its name; and the hosts of a multi-host run, by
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
