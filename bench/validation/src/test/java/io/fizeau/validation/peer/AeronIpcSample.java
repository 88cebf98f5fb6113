package io.fizeau.validation.peer;

import java.io.IOException;

/** Aeron's own samples {@code Ping} and {@code Pong}. Its throughput sample is no reference, because it never touches a payload. */
public final class AeronIpcSample extends Peer {
    private static final int WARM_UP_SAMPLES = 3;

    private final String classPath;
    private PeerProcess reporter;

    public AeronIpcSample(String classPath) {
        this.classPath = classPath;
    }

    @Override
    void start(PeerLoad unused, int messageBytes) throws IOException {
        int messageCount = 400_000_000 / (1_000 + messageBytes);
        String common = "-Daeron.threading.mode=SHARED -Daeron.sample.messageLength=" + messageBytes
                + " -Daeron.sample.exclusive.publications=true"
                + " -Daeron.sample.ping.channel=aeron:ipc -Daeron.sample.pong.channel=aeron:ipc"
                + " -Daeron.sample.warmup.messages=" + messageCount / 10
                + " -Daeron.sample.messages=" + messageCount;
        java(classPath, common + " io.aeron.driver.MediaDriver");
        java(classPath, common + " io.aeron.samples.Pong");
        reporter = java(classPath, common + " io.aeron.samples.Ping");
        awaitHistogram();
        for (int i = 0; i < WARM_UP_SAMPLES; i++) {
            sample();
        }
    }

    @Override
    PeerSample sample() throws IOException {
        reporter.writeLine("y");
        return awaitHistogram();
    }

    private PeerSample awaitHistogram() throws IOException {
        double medianUs = reporter.await("^ *(\\S+) 0\\.50{11} ")[0];
        double p99Us = reporter.await("^ *(\\S+) (?:0\\.99|1\\.0)")[0];
        double meanUs = reporter.await("^#\\[Mean += +(\\S+),")[0];
        reporter.await("^#\\[Buckets");
        return new PeerSample(1e3 * medianUs, 1e3 * meanUs, 1e3 * p99Us, Double.NaN, Double.NaN);
    }

    @Override
    public String toString() {
        return "Aeron's sample";
    }
}
