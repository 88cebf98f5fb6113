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
        String common = "-Daeron.threading.mode=SHARED -Daeron.ipc.mtu.length=65504 -Daeron.sample.messageLength="
                + messageBytes
                + " -Daeron.ipc.term.buffer.length=1m -Daeron.sample.exclusive.publications=true"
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
        reporter.writeLine("y");
        return new PeerSample(awaitMedianNs(), Double.NaN);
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
