package io.fizeau.validation.peer;

import java.io.IOException;
import java.time.Duration;

/** Aeron's own samples: {@code Ping} and {@code Pong}, or {@code EmbeddedExclusiveIpcThroughput}. */
public final class AeronIpcSample extends Peer {
    private static final String RATE = "^Duration (\\d+)ms - ([\\d,]+) messages";
    private static final int WARM_UP_SAMPLES = 3;

    private final String classPath;
    private final PeerLoad load;
    private PeerProcess reporter;

    public AeronIpcSample(String classPath, PeerLoad load) {
        this.classPath = classPath;
        this.load = load;
    }

    @Override
    public Duration sampleTime() {
        return load == PeerLoad.ROUND_TRIP ? super.sampleTime() : Duration.ofSeconds(1);
    }

    @Override
    void start(PeerLoad unused, int messageBytes) throws IOException {
        String common = "-Daeron.threading.mode=SHARED -Daeron.ipc.mtu.length=65504 -Daeron.sample.messageLength="
                + messageBytes;
        if (load != PeerLoad.ROUND_TRIP) {
            // As in Fizeau, the two ends yield if the driver lacks a CPU. Spinning would halve the rate of 1 KiB
            // messages.
            if (Runtime.getRuntime().availableProcessors() < 3) {
                common += " -Daeron.sample.idleStrategy=org.agrona.concurrent.YieldingIdleStrategy";
            }
            reporter = java(
                    classPath,
                    common + " -Daeron.ipc.term.buffer.length=16m io.aeron.samples.EmbeddedExclusiveIpcThroughput");
            for (int i = 0; i < WARM_UP_SAMPLES; i++) {
                reporter.await(RATE);
            }
            return;
        }
        common += " -Daeron.ipc.term.buffer.length=1m -Daeron.sample.exclusive.publications=true"
                + " -Daeron.sample.ping.channel=aeron:ipc -Daeron.sample.pong.channel=aeron:ipc"
                + " -Daeron.sample.messages=" + 400_000_000 / (1_000 + messageBytes);
        java(classPath, common + " io.aeron.driver.MediaDriver");
        java(classPath, common + " io.aeron.samples.Pong");
        reporter = java(classPath, common + " io.aeron.samples.Ping");
        awaitMedianNs();
        for (int i = 0; i < WARM_UP_SAMPLES; i++) {
            sample();
        }
    }

    @Override
    PeerSample sample() throws IOException {
        if (load == PeerLoad.ROUND_TRIP) {
            reporter.writeLine("y");
            return new PeerSample(awaitMedianNs(), Double.NaN);
        }
        reporter.await(RATE); // this interval includes the stop
        double[] interval = reporter.await(RATE);
        return new PeerSample(1e3 * interval[1] / interval[0], Double.NaN);
    }

    private double awaitMedianNs() throws IOException {
        double medianUs = reporter.await("^ *(\\S+) 0\\.50{11} ")[0];
        reporter.await("^#\\[Buckets");
        return 1e3 * medianUs;
    }

    @Override
    public String toString() {
        return "Aeron's sample";
    }
}
