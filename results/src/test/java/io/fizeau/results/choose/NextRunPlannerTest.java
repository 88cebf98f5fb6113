package io.fizeau.results.choose;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.TckOutcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The expected commands are in a file. A test in the bench module checks that the real command line accepts each. */
class NextRunPlannerTest {
    private static final String FILE = "/choose/commands.txt";

    @Test
    void shouldWriteTheCommandsThatTheCommandLineAccepts() throws IOException {
        final List<String> commands = new ArrayList<>();
        commands.add(command("100k", "256", "2ms", "1%", List.of("p99=5ms"), "tcp-nio", "arq-selective", "aeron-udp"));
        commands.add(
                command("500", "256", "2ms", "1%", List.of("p99=5ms"), "arq-selective?windowDatagrams=512&cc=fixed"));
        commands.add(command("", "256", "20ms", "0.1%", List.of("p99.9=500ms"), "tcp-nio"));
        commands.add(command("1k", "32", "", "0.0001%", List.of(), "tcp-nio"));
        commands.add(command("2.5k", "32", "5us", "", List.of("max=1ms"), "aeron-udp"));
        commands.add(command("1", "32", "3ns", "", List.of("p50=1ms"), "aeron-udp"));
        commands.add(
                command("10k", "1024", "", "", List.of("p50=20us", "p99.99=1ms"), "tcp-nio+crc32c", "tcp-blocking"));
        commands.add(command("10k", "1024", "", "", List.of("p99=3s"), "aeron-udp?mtu=8192"));
        commands.add(command("1M", "32", "", "", List.of(), "aeron-ipc"));
        commands.add(command("", "32", "", "", List.of("p99.99=100us"), "tcp-nio"));
        commands.add(command("", "32", "", "", List.of("p99=100us"), "tcp-nio"));
        final Network hosts = new Network(
                "NETWORK",
                List.of(
                        new Network.NetworkHost("localhost", "127.0.0.1"),
                        new Network.NetworkHost("box2", "192.0.2.2")));
        for (final String rate : List.of("10k", "")) {
            final Requirements requirements =
                    RequirementsParser.parse(rate, "32", "", "", List.of("p99=5ms"), List.of());
            commands.addAll(new NextRunPlanner(requirements, hosts).commands(List.of(candidate("tcp-nio"))));
        }
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(FILE))) {
            assertThat(commands)
                    .containsExactlyElementsOf(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        }
    }

    @Test
    void shouldNamePluginsAndQuoteForAShell() {
        final Requirements requirements = RequirementsParser.parse("1k", "32", "", "", List.of(), List.of());
        assertThat(new NextRunPlanner(requirements, Network.LOOPBACK)
                        .commands(List.of(candidate("mine", "my jar's.jar"))))
                .containsExactly(
                        "./fizeau run --plugin 'my jar'\\''s.jar' --transports mine --sizes 32 --suites openloop"
                                + " --rates 1000 --rounds 6");
    }

    private static String command(
            final String rate,
            final String size,
            final String rtt,
            final String loss,
            final List<String> slo,
            final String... specs) {
        return new NextRunPlanner(RequirementsParser.parse(rate, size, rtt, loss, slo, List.of()), Network.LOOPBACK)
                .commands(
                        Arrays.stream(specs).map(NextRunPlannerTest::candidate).toList())
                .get(0);
    }

    private static TransportCandidate candidate(final String spec, final String... plugins) {
        final ManifestTransport transport = new ManifestTransport(
                spec, spec, List.of(), "spinning", true, false, true, "", new TckOutcome("PASSED", ""), 0, "");
        return new TransportCandidate(
                new TransportVariant(transport, Optional.empty(), List.of(plugins), List.of()),
                "",
                new CandidateAssessment(AssessmentReason.NOT_MEASURED, ""),
                Optional.empty(),
                Double.NaN);
    }
}
