package io.fizeau.validation.peer;

/**
 * One short measurement of a reference.
 *
 * @param value the median round trip in ns, or the messages per second.
 * @param cpuNs the CPU time of both sides per message; NaN if it is unknown or includes other waiting than Fizeau's.
 * @param packets the packets on the loopback device per message, in both directions; NaN if they are unknown.
 */
public record PeerSample(double value, double cpuNs, double packets) {
    /** Creates a sample without a count of packets. */
    public PeerSample(double value, double cpuNs) {
        this(value, cpuNs, Double.NaN);
    }
}
