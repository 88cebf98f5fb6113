package io.fizeau.validation.peer;

/**
 * One short measurement of a reference.
 *
 * @param value the median round trip in ns, or the messages per second.
 * @param meanNs the mean round trip; NaN if it is unknown.
 * @param p99Ns the 99th percentile of the round trips; NaN if it is unknown.
 * @param cpuNs the CPU time of both sides per message; NaN if it is unknown or includes other waiting than Fizeau's.
 * @param packets the packets on the loopback device per message, in both directions; NaN if they are unknown.
 */
public record PeerSample(double value, double meanNs, double p99Ns, double cpuNs, double packets) {
    /** Creates a sample of which only the value is known. */
    public PeerSample(double value) {
        this(value, Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    }
}
