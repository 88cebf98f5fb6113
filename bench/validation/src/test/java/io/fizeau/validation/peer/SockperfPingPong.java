package io.fizeau.validation.peer;

import io.fizeau.transports.link.namespace.SystemCommand;
import io.fizeau.validation.Sockperf;
import io.fizeau.validation.SockperfProtocol;
import java.time.Duration;

/** Spinning round trips of {@code sockperf} over TCP. */
public final class SockperfPingPong extends Peer {
    private int messageBytes;

    @Override
    public Duration sampleTime() {
        return Duration.ofSeconds(1);
    }

    @Override
    void start(PeerLoad load, int bytes) {
        messageBytes = bytes;
    }

    @Override
    PeerSample sample() {
        Sockperf sockperf = new Sockperf(SystemCommand.find("sockperf").orElseThrow(), CPUS);
        return new PeerSample(1e3 * sockperf.medianRttUs(SockperfProtocol.TCP, messageBytes, sampleTime()), Double.NaN);
    }

    @Override
    public String toString() {
        return "sockperf";
    }
}
