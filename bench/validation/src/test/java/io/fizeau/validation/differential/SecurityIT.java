package io.fizeau.validation.differential;

import io.fizeau.results.stats.Summary;
import io.fizeau.validation.peer.Alternation;
import io.fizeau.validation.peer.DirectLoop;
import io.fizeau.validation.peer.Peer;
import io.fizeau.validation.peer.PeerLoad;
import io.fizeau.validation.peer.PeerSample;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares the time that TLS or a checksum adds to a message with what it adds in a direct loop. The reference for the secured row
 * is its baseline plus that time, because {@link PeersIT} checks the baseline. All times are relative to samples of the secured loop
 * that alternate with them, because the speed of a shared host can double between two forks.
 */
@Tag("security")
class SecurityIT extends DifferentialCases {
    private static final List<SecuredTransport> TRANSPORTS = List.of(
            new SecuredTransport("tls-nio", false, "-Dprovider=jdk"),
            new SecuredTransport("tls-nio?provider=conscrypt", false, "-Dprovider=conscrypt"),
            new SecuredTransport("tls-blocking", true, "-Dprovider=jdk"),
            new SecuredTransport("tls-blocking?provider=conscrypt", true, "-Dprovider=conscrypt"),
            new SecuredTransport("tcp-nio+crc32c", false, "-Dprovider=none -Dcrc32c=true"));

    private static final int SAMPLE_COUNT = 10;

    /** A spec, and the properties that make {@code TlsLoop} do the same. */
    private record SecuredTransport(String spec, boolean isBlocking, String properties) {}

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of("tls-stream", () -> check(TRANSPORTS.get(0), PeerLoad.BATCHED, 40_000));
    }

    @Override
    int drawnCaseCount() {
        return 2 * TRANSPORTS.size();
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        check(
                TRANSPORTS.get((number - 1) / 2 % TRANSPORTS.size()),
                number % 2 == 1 ? PeerLoad.ROUND_TRIP : PeerLoad.BATCHED,
                (int) logUniform(random, 32, 60_000));
    }

    private void check(SecuredTransport transport, PeerLoad load, int bytes) throws Exception {
        try (DirectLoop plain = loop(transport, "-Dprovider=none", 3);
                DirectLoop secured = loop(transport, transport.properties(), 10);
                Alternation alternation = new Alternation(secured, load, bytes)) {
            plain.prepare(load, bytes);
            CommandResult result = fizeau(
                    "run --no-slices --suites SecurityBenchmark.%s --transports %s --sizes %s -- -i %s -r %sms %s",
                    load == PeerLoad.ROUND_TRIP ? "closed" : "oneWay",
                    transport.spec(),
                    bytes,
                    SAMPLE_COUNT,
                    secured.sampleTime().toMillis(),
                    alternation.jmhOption());
            List<List<PeerSample>> samples = alternation.finish();
            double plainPercent = percentOfLoop(
                    load, result.where("transport", transport.isBlocking() ? "tcp-blocking" : "tcp-nio"), samples);
            double securedPercent = percentOfLoop(load, result.where("transport", transport.spec()), samples);
            System.out.printf("  Fizeau adds %.1f%% of the secured loop's time%n", securedPercent - plainPercent);
            assertNearOrWithinSpread(
                    securedPercent,
                    run -> plainPercent + addedPercent(load, plain, secured),
                    reference -> 0.15 * reference);
        }
    }

    /** Returns a row's time per message, relative to that of the secured loop between the iterations of its fork. */
    private static double percentOfLoop(PeerLoad load, CommandResult result, List<List<PeerSample>> samplesByFork) {
        double ownNs = timeNs(load, result.value(load == PeerLoad.ROUND_TRIP ? "p50" : "throughput"));
        double[] loopValues = samplesByFork
                .get(result.row().forks().get(0).entry().index())
                .stream()
                .mapToDouble(PeerSample::value)
                .toArray();
        // A stall in one sample would move their mean, but not the row's p50.
        double loopValue = load == PeerLoad.ROUND_TRIP
                ? Summary.of(loopValues).median()
                : Arrays.stream(loopValues).average().orElseThrow();
        System.out.printf("  %.0f ns per message; the loop's samples: %s%n", ownNs, Arrays.toString(loopValues));
        return 100 * ownNs / timeNs(load, loopValue);
    }

    private DirectLoop loop(SecuredTransport transport, String properties, int warmUpSeconds) throws Exception {
        return new DirectLoop(
                home,
                "TlsLoop",
                Peer.libraries("conscrypt"),
                properties + " -Dblocking=" + transport.isBlocking() + ' ' + StudiesIT.keysProperty(),
                warmUpSeconds);
    }

    private static double addedPercent(PeerLoad load, Peer plain, Peer secured) {
        double[] percents = new double[SAMPLE_COUNT];
        try {
            for (int i = 0; i < SAMPLE_COUNT; i++) {
                double plainNs = timeNs(load, plain.resumeForSample().value());
                percents[i] = 100
                        * (1 - plainNs / timeNs(load, secured.resumeForSample().value()));
            }
        } catch (Exception e) {
            throw new IllegalStateException("a reference failed", e);
        }
        double median = Summary.of(percents).median();
        System.out.printf("  the reference adds %.1f%%%n", median);
        return median;
    }

    /** Converts a round trip, or a rate per second, to the time per message. */
    private static double timeNs(PeerLoad load, double value) {
        return load == PeerLoad.ROUND_TRIP ? value : 1e9 / value;
    }
}
