package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.fizeau.studies.payload.Codec;
import io.fizeau.validation.peer.Alternation;
import io.fizeau.validation.peer.CodecPeer;
import io.fizeau.validation.peer.CodecPeer.CodecCosts;
import io.fizeau.validation.peer.DirectLoop;
import io.fizeau.validation.peer.Peer;
import io.fizeau.validation.peer.PeerLoad;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the suites {@code codecs} and {@code compression} with direct loops on the bare libraries, and with the tools. */
@Tag("payload")
class PayloadIT extends DifferentialCases {
    private static final List<String> CODECS =
            Codec.installed().stream().map(Codec::name).toList();
    private static final List<String> ALGORITHMS = List.of("lz4", "zstd", "deflate");
    private static final int MESSAGE_COUNT = 64;
    private static final int SAMPLE_COUNT = 5;
    private static final int HEADER_BYTES = 32;
    private static final double TOLERANCE = 1.25;

    /** The headers and acknowledgements of a stream that fills the link take less than the rest. */
    private static final double MIN_UTILISATION = 0.85;

    /** The end of the search for the break-even, and so only a lower bound of it. */
    private static final double MAX_MBIT = 10_000;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of();
    }

    @Override
    int drawnCaseCount() {
        return CODECS.size() + 2 * ALGORITHMS.size();
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        int index = (number - 1) % drawnCaseCount();
        if (index < CODECS.size()) {
            checkCodec(CODECS.get(index), random.nextBoolean(), random.nextLong());
        } else {
            checkCompression(random, ALGORITHMS.get((index - CODECS.size()) % ALGORITHMS.size()));
        }
    }

    private void checkCodec(String codec, boolean isBlocking, long seed) throws Exception {
        CommandResult result;
        Map<Integer, CodecCosts> references = new HashMap<>();
        try (CodecPeer peer = new CodecPeer(home, codec, isBlocking, seed);
                Alternation alternation = new Alternation(peer, PeerLoad.ROUND_TRIP, 0)) {
            result = fizeau(
                    "run --suites codecs --transports %s -- -p codec=%s -i %s -r 100ms %s",
                    isBlocking ? "tcp-blocking" : "tcp-nio", codec, SAMPLE_COUNT, alternation.jmhOption());
            assertThat(alternation.finish()).as(result.text()).hasSize(1);
            references.put(0, peer.medians());
        }
        // The JIT compiler makes a library's speed differ between JVMs, so a disagreement starts further ones.
        IntFunction<CodecCosts> reference =
                run -> references.computeIfAbsent(run, any -> measureAlone(codec, isBlocking, seed));
        assertBetween(result.secondary("codec:bytes") / reference.apply(0).bytes(), 0.9, 1.1);
        assertTime(result.value("codec:encode"), run -> reference.apply(run).encodeNs());
        assertTime(result.value("codec:decode"), run -> reference.apply(run).decodeNs());
        assertTime(result.value("codec:roundTrip"), run -> reference.apply(run).totalNs());
    }

    private void assertTime(double measuredNs, IntToDoubleFunction referenceNs) {
        assertNearOrWithinSpread(measuredNs, referenceNs, ns -> (TOLERANCE - 1) * ns);
    }

    private CodecCosts measureAlone(String codec, boolean isBlocking, long seed) {
        try (CodecPeer peer = new CodecPeer(home, codec, isBlocking, seed)) {
            peer.prepare(PeerLoad.ROUND_TRIP, 0);
            for (int i = 0; i < SAMPLE_COUNT; i++) {
                peer.resumeForSample();
            }
            return peer.medians();
        } catch (Exception e) {
            throw new IllegalStateException("the reference failed", e);
        }
    }

    /**
     * Returns the rate of the link on which a plain stream would equal the compressed one. On a link above that rate, the compressor
     * limits the latter, and the link must limit the former.
     */
    private static double breakEvenMbit(DirectLoop loop, String arguments, double linkMbit) {
        double[] result = assertDoesNotThrow(() -> loop.runOnce(
                "unshare -rn", arguments + Math.round(1e6 * linkMbit), "^speedup (\\S+) utilisation (\\S+)"));
        if (result[1] < MIN_UTILISATION) {
            throw new Undecided("the reference fills only " + Math.round(100 * result[1]) + "% of the link");
        }
        return Math.min(MAX_MBIT, result[0] * linkMbit);
    }

    private void checkCompression(SplittableRandom random, String algorithm) throws Exception {
        int bytes = (int) logUniform(random, 1_024, 60_000);
        int level = random.nextInt(1, algorithm.equals("zstd") ? 20 : 10);
        String log = drawLog(random, MESSAGE_COUNT * bytes);
        Path file = Files.writeString(Files.createTempFile(home, "log", ""), log);
        CommandResult result = fizeau(
                "run --suites compression --transports tcp-nio+%s --sizes %s --payload %s",
                algorithm.equals("lz4") ? algorithm : algorithm + "?level=" + level, bytes, file);
        double mbit = result.value("compression:breakEven");
        System.out.println("  break-even: " + Math.round(mbit) + " Mbit/s");
        try (DirectLoop loop = new DirectLoop(home, "CompressionLoop", Peer.libraries("lz4", "zstd"), "", 0)) {
            String arguments = algorithm + ' ' + level + ' ' + file + ' ' + bytes + ' ';
            assertNearOrWithinSpread(
                    mbit,
                    run -> breakEvenMbit(loop, arguments, mbit * TOLERANCE),
                    reference -> (1 - 1 / TOLERANCE) * reference);
        }
        String tool = switch (algorithm) {
            case "lz4" -> "lz4 -c";
            case "zstd" -> "zstd -c -" + level;
            default -> "gzip -nc -" + level;
        };
        assertBetween(result.value("compression:ratio") / toolRatio(tool, log, bytes), 0.9, 1.1);
    }

    private static String drawLog(SplittableRandom random, int bytes) {
        int[] words = random.ints((int) logUniform(random, 30, 3_000), 0, Integer.MAX_VALUE)
                .toArray();
        StringBuilder log = new StringBuilder();
        while (log.length() < bytes) {
            log.append("key=")
                    .append(Integer.toString(words[random.nextInt(words.length)], 36))
                    .append('\n');
        }
        return log.toString();
    }

    /** The tool compresses each message as a file of its own. A message starts with a header that is as good as random. */
    private double toolRatio(String tool, String log, int bytes) throws Exception {
        long compressedBytes = 0;
        for (int i = 0; i < MESSAGE_COUNT; i++) {
            byte[] header = new byte[HEADER_BYTES];
            new SplittableRandom(i).nextBytes(header);
            Path message = Files.write(home.resolve("message"), header);
            Files.writeString(
                    message, log.substring(i * bytes + HEADER_BYTES, (i + 1) * bytes), StandardOpenOption.APPEND);
            compressedBytes += new ProcessBuilder((tool + ' ' + message).split(" ", -1))
                    .start()
                    .getInputStream()
                    .readAllBytes()
                    .length;
        }
        return (double) MESSAGE_COUNT * bytes / compressedBytes;
    }
}
