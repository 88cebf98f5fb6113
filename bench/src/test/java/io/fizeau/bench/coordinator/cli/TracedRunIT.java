package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code show --trace} on a traced run over the unprivileged UDP proxy link. */
@Timeout(300)
class TracedRunIT {
    private static final Pattern MESSAGE_INDEX = Pattern.compile("(\\d+) \\(");

    @TempDir
    Path home;

    @Test
    void shouldExplainAMessageThatTheLinkLost() throws IOException, InterruptedException {
        final String out = run(
                "run",
                "--trace",
                "--impair",
                "loss=5%:delay=2ms",
                "--link",
                "udp-proxy",
                "--suites",
                "LossRecoveryBenchmark.closed",
                "--transports",
                "arq-selective",
                "--rounds",
                "1",
                "--label",
                "traced",
                "--skip-tck",
                "--",
                "-wi",
                "0",
                "-i",
                "1",
                "-r",
                "2s");
        final Path run = Path.of(out.lines()
                .filter(line -> line.startsWith("Run folder: "))
                .findFirst()
                .orElseThrow()
                .substring("Run folder: ".length()));

        final String list = run("show", "--trace", run.toString());
        assertThat(list).contains("Connection 1: arq-selective", "client in process", "server in process");
        assertThat(list).doesNotContain("Warning:");
        // The other connection went over the same link without loss.
        final String lossy = Arrays.stream(list.split("(?m)^(?=Connection )"))
                .filter(connection ->
                        connection.contains("loss-affected") && !connection.contains(", 0 datagrams dropped"))
                .findFirst()
                .orElseThrow();
        final String number = lossy.substring("Connection ".length(), lossy.indexOf(':'));
        final Matcher matcher = MESSAGE_INDEX.matcher(lossy.substring(lossy.indexOf("loss-affected: ")));
        boolean isDropFound = false;
        while (!isDropFound && matcher.find()) {
            // A message may also have been retransmitted because its ACK was lost.
            final String timeline =
                    run("show", "--trace", run.toString(), "--connection", number, "--message", matcher.group(1));
            isDropFound = timeline.contains("(dropped in transit)");
            assertThat(timeline)
                    .containsSubsequence("client  accepted", "client  sent datagram 1")
                    .containsSubsequence("server  received datagram 1", "server  delivered", "The message took ");
        }
        assertThat(isDropFound).as(list).isTrue();
    }

    private String run(final String... arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            return fizeau.out();
        }
    }
}
