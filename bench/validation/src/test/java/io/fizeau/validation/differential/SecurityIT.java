package io.fizeau.validation.differential;

import io.fizeau.results.stats.Summary;
import io.fizeau.validation.peer.DirectLoop;
import io.fizeau.validation.peer.Peer;
import io.fizeau.validation.peer.PeerLoad;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares the time that TLS or a checksum adds to a message with what it adds in a direct loop. The reference for the secured row
 * is its baseline plus that time, because {@link PeersIT} checks the baseline.
 */
@Tag("security")
class SecurityIT extends DifferentialCases {
    private static final List<SecuredTransport> TRANSPORTS = List.of(
            new SecuredTransport("tls-nio", false, "-Dprovider=jdk"),
            new SecuredTransport("tls-nio?provider=conscrypt", false, "-Dprovider=conscrypt"),
            new SecuredTransport("tls-blocking", true, "-Dprovider=jdk"),
            new SecuredTransport("tls-blocking?provider=conscrypt", true, "-Dprovider=conscrypt"),
            new SecuredTransport("tcp-nio+crc32c", false, "-Dprovider=none -Dcrc32c=true"));

    private static final int SAMPLE_COUNT = 5;

    /** A spec, and the properties that make {@code TlsLoop} do the same. */
    private record SecuredTransport(String spec, boolean isBlocking, String properties) {}

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of();
    }

    @Override
    int drawnCaseCount() {
        return 2 * TRANSPORTS.size();
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        SecuredTransport transport = TRANSPORTS.get((number - 1) / 2 % TRANSPORTS.size());
        PeerLoad load = number % 2 == 1 ? PeerLoad.ROUND_TRIP : PeerLoad.BATCHED;
        int bytes = (int) logUniform(random, 32, 60_000);
        try (DirectLoop plain = loop(transport, "-Dprovider=none", 3);
                DirectLoop secured = loop(transport, transport.properties(), 10)) {
            plain.prepare(load, bytes);
            secured.prepare(load, bytes);
            CommandResult result = fizeau(
                    "run --suites SecurityBenchmark.%s --transports %s --sizes %s",
                    load == PeerLoad.ROUND_TRIP ? "closed" : "oneWay", transport.spec(), bytes);
            String metric = load == PeerLoad.ROUND_TRIP ? "p50" : "throughput";
            String baseline = transport.isBlocking() ? "tcp-blocking" : "tcp-nio";
            double plainNs = timeNs(load, result.where("transport", baseline).value(metric));
            double securedNs =
                    timeNs(load, result.where("transport", transport.spec()).value(metric));
            System.out.printf("  Fizeau: %.0f ns more than %.0f ns%n", securedNs - plainNs, plainNs);
            assertNearOrWithinSpread(
                    securedNs, run -> plainNs + addedNs(load, plain, secured), reference -> 0.25 * reference);
        }
    }

    private DirectLoop loop(SecuredTransport transport, String properties, int warmUpSeconds) throws Exception {
        return new DirectLoop(
                home,
                "TlsLoop",
                Peer.libraries("conscrypt"),
                properties + " -Dblocking=" + transport.isBlocking() + ' ' + StudiesIT.keysProperty(),
                warmUpSeconds);
    }

    private static double addedNs(PeerLoad load, Peer plain, Peer secured) {
        double[] plainNs = new double[SAMPLE_COUNT];
        double[] addedNs = new double[SAMPLE_COUNT];
        try {
            for (int i = 0; i < SAMPLE_COUNT; i++) {
                plainNs[i] = timeNs(load, plain.resumeForSample().value());
                addedNs[i] = timeNs(load, secured.resumeForSample().value()) - plainNs[i];
            }
        } catch (Exception e) {
            throw new IllegalStateException("a reference failed", e);
        }
        double medianNs = Summary.of(addedNs).median();
        System.out.printf(
                "  reference: %.0f ns more than %.0f ns%n",
                medianNs, Summary.of(plainNs).median());
        return medianNs;
    }

    /** Converts a round trip, or a rate per second, to the time per message. */
    private static double timeNs(PeerLoad load, double value) {
        return load == PeerLoad.ROUND_TRIP ? value : 1e9 / value;
    }
}
