package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.fork.timeline.TraceBuilder;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.run.RunFiles;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.TraceFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShowTraceCommandTest {
    @TempDir
    private Path home;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream originalErr = System.err;

    @BeforeEach
    void writeARun() throws IOException {
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        final TraceBuilder client = TraceBuilder.client();
        final TraceBuilder server = TraceBuilder.server();
        for (int i = 0; i < 12; i++) {
            client.sent(10L * i, i);
            if (i != 4) {
                server.segment(10L * i + 5, DatagramTraceEvent.RECEIVED, i).delivered(10L * i + 5, i);
            }
        }
        client.segment(150, DatagramTraceEvent.RETRANSMITTED, 4);
        server.segment(155, DatagramTraceEvent.RECEIVED, 4)
                .delivered(155, 4)
                .length(300, DatagramTraceEvent.NAK_SENT, 50, 1);
        final Path fork = home.resolve("results/runs/mine/traces/000");
        TraceFile.write(fork, client.trace());
        TraceFile.write(fork, server.trace());
        Files.createDirectories(home.resolve("results/runs/untraced"));
    }

    @AfterEach
    void restore() {
        System.setErr(originalErr);
    }

    private int run(final String... arguments) {
        return FizeauCommand.execute(new LaunchSettings(
                home,
                new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, 120),
                Stream.concat(
                                Stream.of(
                                        "show",
                                        "--trace",
                                        "--runs",
                                        home.resolve("results/runs").toString()),
                                Stream.of(arguments))
                        .toList()));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private void assertRejected(final String text, final String... arguments) {
        err.reset();
        assertThat(run(arguments)).isEqualTo(ExitStatus.BAD_INPUT);
        assertThat(err.toString(StandardCharsets.UTF_8).strip())
                .contains(text)
                .doesNotContain("\n")
                .doesNotContain("Exception");
    }

    @Test
    void shouldListSlowestAndLossAffectedMessages() {
        assertThat(run("mine")).isZero();
        assertThat(out())
                .contains("Connection 1: arq-test", "fork 000")
                .contains("12 messages from the client, 1 loss-affected, 1 datagrams dropped")
                .contains("slowest:       4 (11.5 ms), ")
                .contains("loss-affected: 4 (11.5 ms)");
    }

    @Test
    void shouldReadAPackedRun() throws IOException {
        final Path folder = home.resolve("results/runs/mine");
        RunFiles.open(folder).pack(home.resolve("results/runs/sent.zip"));
        assertThat(run("mine")).isZero();
        final String ofFolder = out();
        out.reset();
        assertThat(run("sent")).isZero();
        assertThat(out()).isEqualTo(ofFolder);
        Files.writeString(home.resolve("results/runs/text.zip"), "text");
        assertRejected("is a corrupt or unsupported ZIP file", "text");
    }

    @Test
    void shouldPrintTimelineOfMessage() {
        assertThat(run("mine", "--message", "4")).isZero();
        assertThat(out())
                .containsSubsequence(
                        "Message 4 from the client",
                        "0.000 ms     0.000 ms  client  accepted",
                        "(dropped in transit)",
                        "11.000 ms    11.000 ms  client  retransmitted datagram 1",
                        "11.500 ms     0.500 ms  server  received datagram 1",
                        "server  delivered",
                        "The message took 11.5 ms: one datagram was lost, retransmitted after 11.0 ms.");
    }

    @Test
    void shouldRejectInvalidInputWithOneLineError() throws IOException {
        assertRejected("no such run folder", "nothing");
        assertRejected("run with --trace", "untraced");
        assertRejected("0 to 11", "mine", "--message", "12");
        assertRejected("0 to 11", "mine", "--message", "-1");
        assertRejected("1 to 1", "mine", "--message", "1", "--connection", "2");
        assertRejected("no messages", "mine", "--message", "1", "--sender", "server");
        assertRejected("neither", "mine", "--sender", "neither");

        final Path second = home.resolve("results/runs/mine/traces/001");
        TraceFile.write(second, TraceBuilder.client().sent(0, 0).trace());
        assertRejected("choose one with --connection, 1 to 2", "mine", "--message", "1");

        final Path broken = Files.write(second.resolve("broken.trace"), new byte[100]);
        assertRejected(broken.getFileName() + " is not a trace file", "mine");
    }

    @Test
    void shouldIgnoreAndReportSymlinks() throws IOException {
        final Path outside = home.resolve("outside");
        TraceFile.write(outside, TraceBuilder.client().sent(0, 0).trace());
        Files.createSymbolicLink(home.resolve("results/runs/mine/traces/001"), outside);

        assertThat(run("mine")).isZero();

        assertThat(out()).contains("fork 000").doesNotContain("fork 001");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("ignored traces/001 (symlink)");
    }

    @Test
    void shouldRejectAnOversizedTraceAndEscapeItsName() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(
                home.resolve("results/runs/mine/traces/000/\033.trace").toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }
        assertRejected("is larger than 2 GiB", "mine");
        assertThat(err.toString(StandardCharsets.UTF_8)).doesNotContain("\033");
    }
}
