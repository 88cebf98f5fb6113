package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.ProcessTable;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Slices;
import io.fizeau.results.validity.FindingCategory;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs time-sliced forks through the command line, and disturbs them from outside. */
@Tag("ci")
class TimeSlicesIT {
    /** Spinning transports detect the host's stalls, and so do not mistake them for timer-driven work. */
    private static final String PAIR = "--transports=tcp-nio,tcp-nio+crc32c";

    @TempDir
    Path home;

    @Test
    @Tag("alone") // the load of other tests imitates timer-driven work, and each detection repeats a group
    void shouldWriteOneIterationPerSliceAndOneHistogramPerFork() throws Exception {
        try (FizeauProcess fizeau = start("400ms", PAIR, "--suites=roundtrip,throughput", "--rounds=1")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out()).isZero();
            assertThat(fizeau.out().lines().takeWhile(line -> !line.startsWith("Fizeau ")))
                    .hasSizeLessThanOrEqualTo(3);
        }

        assertThat(forks()).hasSize(4).allSatisfy(fork -> {
            assertThat(Slices.isSliced(fork)).isTrue();
            assertThat(fork.iterationCount()).isEqualTo(8);
            assertThat(Slices.values(fork, Slices.DURATION)).hasSize(8).doesNotHaveDuplicates();
            assertThat(fork.secondary("server:cpu.norm").orElseThrow().iterations())
                    .hasSize(1);
            assertThat(ForkMetrics.mergedSecondary(fork, "server:cpu.norm"))
                    .isEqualTo(ForkMetrics.secondary(fork, "server:cpu.norm"));
            assertThat(ForkMetrics.count(fork, "client:gc.count")).isZero();
        });
        assertThat(forks().filter(fork -> fork.secondary("service:max").isPresent()))
                .hasSize(2)
                .allSatisfy(fork ->
                        assertThat(fork.latencies().samples("service").count()).isPositive());
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "KILL"})
    @Tag("alone") // needs slices, which the load of other tests can disable
    void shouldLeaveNoProcessAndKeepFinishedRounds(String signal) throws Exception {
        try (FizeauProcess fizeau = start("200ms", PAIR, "--suites=roundtrip", "--rounds=50")) {
            fizeau.whileRunning().until(() -> fizeau.err().contains("round 1/50"));
            List<ProcessHandle> processes = awaitStoppedFork(fizeau);
            fizeau.signal(signal);

            assertThat(fizeau.exitStatus()).isEqualTo(signal.equals("INT") ? ExitStatus.INTERRUPTED : 137);
            FizeauProcess.assertExited(processes);
        }

        assertThat(forks().filter(fork -> fork.entry().round() == 0)).hasSize(2);
    }

    @Test
    @Tag("alone") // needs slices, which the load of other tests can disable
    void shouldKeepAKilledFork() throws Exception {
        try (FizeauProcess fizeau = start("200ms", PAIR, "--suites=roundtrip", "--rounds=1")) {
            List<ProcessHandle> processes = awaitStoppedFork(fizeau);

            stoppedForks(fizeau).findFirst().orElseThrow().destroyForcibly();

            assertThat(fizeau.exitStatus()).as(fizeau.out()).isEqualTo(ExitStatus.FAILED);
            assertThat(fizeau.out()).contains("exit status 137", "invalid: forks failed");
            FizeauProcess.assertExited(processes);
        }
        assertThat(run().manifest().forks()).extracting(ForkEntry::ok).containsExactlyInAnyOrder(true, false);
    }

    /** A loss would stall a closed loop until its timeout. */
    @ParameterizedTest
    @CsvSource({"corrupt, roundtrip", "corrupt, openloop", "lose, openloop"})
    void shouldNeverRepeatCorruptionOrLoss(String fault, String suite) throws Exception {
        // On a busy host, two spinning threads may not reach the faulty response.
        String faulty = "tcp-nio?wait=select+rare?fault=" + fault;
        try (FizeauProcess fizeau = start(
                "400ms",
                "--plugin=" + PluginJar.ofLayer(home, RareFaultLayer.class),
                "--transports=tcp-nio," + faulty,
                "--jvm-args=-Drare.marker=" + home.resolve("marker"),
                "--suites=" + suite,
                "--rounds=1",
                "--strict")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isIn(ExitStatus.FAILED, ExitStatus.INVALID);
        }
        assertThat(home.resolve("marker")).as("the planted fault").exists();
        Run run = run();
        assertThat(run.rows())
                .filteredOn(row -> Validity.of(run, row).kinds().stream()
                        .anyMatch(kind ->
                                kind.equals(new FindingKind(ForkFinding.DELIVERY_FAULT, FindingCategory.INVARIANT))))
                .map(row -> row.key().transport())
                .containsExactly(faulty);
    }

    @Test
    @Tag("alone") // needs slices, which the load of other tests can disable
    void shouldDiscardTheForksThatASuspensionInterrupted() throws Exception {
        Instant resumed;
        try (FizeauProcess fizeau = start("200ms", PAIR, "--suites=roundtrip", "--rounds=1")) {
            awaitStoppedFork(fizeau);
            fizeau.signal("STOP");
            resumed = Instant.now();
            fizeau.signal("CONT");

            assertThat(fizeau.exitStatus()).as(fizeau.out()).isZero();
            assertThat(fizeau.err()).contains("The run was suspended");
        }

        assertThat(RunReader.manifestJson(run().files()).path("forks").findValuesAsString("startedAt"))
                .hasSize(2)
                .allSatisfy(time -> assertThat(Instant.parse(time)).isAfter(resumed));
    }

    private FizeauProcess start(String time, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("run", "--skip-tck", "--out=" + home.resolve("runs")));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("--", "-wi", "2", "-w", "100ms", "-r", time));
        return FizeauProcess.start(home, arguments.toArray(String[]::new));
    }

    /** Returns all processes of the run at a time when a fork is stopped and the next one is starting. */
    private static List<ProcessHandle> awaitStoppedFork(FizeauProcess fizeau) {
        fizeau.whileRunning().pollInterval(Duration.ofMillis(10)).until(() -> {
            assertThat(fizeau.out()).doesNotContain("without time slices");
            return stoppedForks(fizeau).count() > 0;
        });
        return fizeau.handle().descendants().toList();
    }

    private static Stream<ProcessHandle> stoppedForks(FizeauProcess fizeau) {
        return fizeau.handle().children().filter(ProcessTable::isStopped);
    }

    private Stream<ForkResult> forks() throws IOException {
        return run().rows().stream().flatMap(row -> row.successfulForks().stream());
    }

    private Run run() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("runs"))) {
            return RunReader.read(runs.filter(Files::isDirectory).findFirst().orElseThrow());
        }
    }
}
