package io.fizeau.validation.peer;

import io.fizeau.results.stats.Summary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The program {@code CodecLoop} of {@code bench/validation/peers}. */
public final class CodecPeer extends Peer {
    private static final int WARM_UP_SAMPLES = 20;

    private final List<double[]> samples = new ArrayList<>();
    private final String classPath;
    private final String arguments;
    private PeerProcess loop;

    /** The mean length of an order, and the mean times to encode it, to decode it, and for both with a round trip. */
    public record CodecCosts(double bytes, double encodeNs, double decodeNs, double totalNs) {}

    /** Compiles the program. The seed selects its orders. */
    public CodecPeer(Path home, String codec, boolean isBlocking, long seed) throws IOException {
        classPath = compile(
                home,
                "CodecLoop",
                libraries("agrona", "protobuf-java", "jackson", "kryo", "minlog", "objenesis", "reflectasm"));
        arguments = cpuProperties() + " peers.CodecLoop " + codec + ' ' + isBlocking + ' ' + seed;
    }

    @Override
    void start(PeerLoad load, int messageBytes) throws IOException {
        loop = java(classPath, arguments);
        for (int i = 0; i < WARM_UP_SAMPLES; i++) {
            sample();
        }
        samples.clear();
    }

    @Override
    PeerSample sample() throws IOException {
        loop.writeLine("");
        double[] sample = loop.await("^sample (\\S+) (\\S+) (\\S+) (\\S+)");
        samples.add(sample);
        return new PeerSample(sample[3]);
    }

    /** Returns the medians of the samples since the warm-up. */
    public CodecCosts medians() {
        return new CodecCosts(median(0), median(1), median(2), median(3));
    }

    private double median(int field) {
        return Summary.of(samples.stream().mapToDouble(sample -> sample[field]).toArray())
                .median();
    }
}
