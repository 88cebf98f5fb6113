package io.fizeau.bench.coordinator.probe;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.SplittableRandom;

/** A path in virtual time: a policer, a bottleneck with a drop-tail queue, a delay and random loss. */
final class SimulatedPath implements FlowSocket {
    static final int PACKET_BYTES = 1450;

    private final long roundTripNs;
    private final double nsPerPacket;
    private final long queueBytes;
    private final double loss;
    private final SplittableRandom random;
    private final Deque<Arrival> acks = new ArrayDeque<>();

    private long sendCostNs = 5_000;
    private double policedPacketsPerNs = Double.POSITIVE_INFINITY;
    private double bucketPackets = 1;
    private double tokens = 1;
    private long refilledNs;

    private long nowNs;
    private long busyNs;
    private double freeNs;
    private long sent;
    private long received;

    private record Arrival(long timeNs, ProbeAck ack) {}

    SimulatedPath(long roundTripNs, double mbit, long queueBytes, double loss, long seed) {
        this.roundTripNs = roundTripNs;
        this.nsPerPacket = PACKET_BYTES * 8e3 / mbit;
        this.queueBytes = queueBytes;
        this.loss = loss;
        this.random = new SplittableRandom(seed);
    }

    SimulatedPath withPolicer(double mbit, long bucketBytes) {
        policedPacketsPerNs = mbit / 8e3 / PACKET_BYTES;
        bucketPackets = (double) bucketBytes / PACKET_BYTES;
        tokens = bucketPackets;
        return this;
    }

    SimulatedPath withSendCost(long ns) {
        sendCostNs = ns;
        return this;
    }

    double lostFraction() {
        return 1 - (double) received / sent;
    }

    @Override
    public int packetBytes() {
        return PACKET_BYTES;
    }

    @Override
    public long nextSequence() {
        return sent;
    }

    @Override
    public boolean send(boolean requestsAck) {
        long sentNs = nowNs;
        nowNs += sendCostNs;
        busyNs += sendCostNs;
        sent++;
        tokens = Math.min(bucketPackets, tokens + (nowNs - refilledNs) * policedPacketsPerNs);
        refilledNs = nowNs;
        double departureNs = Math.max(freeNs, (double) nowNs) + nsPerPacket;
        if (tokens < 1 || (departureNs - nowNs) / nsPerPacket * PACKET_BYTES > queueBytes) {
            return true;
        }
        tokens--;
        freeNs = departureNs;
        if (random.nextDouble() >= loss) {
            received++;
            long ackNs = (long) departureNs + roundTripNs;
            if (requestsAck && random.nextDouble() >= loss) {
                acks.add(new Arrival(ackNs, new ProbeAck(sent - 1, ackNs - sentNs, received, (long) departureNs, 0)));
            }
        }
        return true;
    }

    @Override
    public Optional<ProbeAck> receive(long timeoutNs) {
        Arrival next = acks.peek();
        if (next == null || next.timeNs > nowNs + timeoutNs) {
            nowNs += timeoutNs;
            return Optional.empty();
        }
        nowNs = Math.max(nowNs, next.timeNs);
        return Optional.of(acks.remove().ack);
    }

    @Override
    public long nanoTime() {
        return nowNs;
    }

    @Override
    public long busyNs() {
        return busyNs;
    }
}
