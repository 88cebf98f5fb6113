package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The base of the tests that compare a measurement with a value that is known in advance. */
@Tag("alone")
@Tag("known-answer")
abstract class KnownAnswers {
    /** The default transport. It crosses processes and is available on every host. */
    static final String TCP = "tcp-nio";

    static final int MESSAGE_BYTES = 32;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    /** Runs an experiment, and fails if it misses an expectation. Skips the test if the host's noise explains all misses. */
    static void verify(final Callable<List<KnownAnswerOutcome>> experiment) throws Exception {
        final List<KnownAnswerOutcome> outcomes = decide(experiment, HostNoiseMeter.fromNowOn());
        assertThat(outcomes).isNotEmpty().noneMatch(KnownAnswerOutcome::isFailed);
        assumeTrue(
                outcomes.stream().allMatch(outcome -> outcome.verdict() == KnownAnswerVerdict.OK),
                () -> "host too noisy for " + outcomes);
    }

    /**
     * Runs an experiment, and measures the host if stalls could explain a miss. The noise may have ended before the
     * measurement, so such a miss on a quiet host fails only if the experiment also misses when it is repeated.
     *
     * @param hostNoise measures the host's stalled fraction.
     */
    static List<KnownAnswerOutcome> decide(
            final Callable<List<KnownAnswerOutcome>> experiment, final DoubleSupplier hostNoise) throws Exception {
        final List<KnownAnswerOutcome> first = attempt(experiment, hostNoise);
        final List<KnownAnswerOutcome> failures =
                first.stream().filter(KnownAnswerOutcome::isFailed).toList();
        return failures.isEmpty() || !failures.stream().allMatch(KnownAnswerOutcome::canBeHostNoise)
                ? first
                : attempt(experiment, hostNoise);
    }

    private static List<KnownAnswerOutcome> attempt(
            final Callable<List<KnownAnswerOutcome>> experiment, final DoubleSupplier hostNoise) throws Exception {
        final List<KnownAnswerOutcome> outcomes = new ArrayList<>(experiment.call());
        if (outcomes.stream().anyMatch(KnownAnswerOutcome::canBeHostNoise)) {
            final double stalledFraction = hostNoise.getAsDouble();
            outcomes.replaceAll(outcome -> outcome.givenHostStalls(stalledFraction));
        }
        outcomes.forEach(System.out::println);
        return outcomes;
    }

    /**
     * Runs {@code fizeau run} with the default JIT, and requires that every fork succeeds.
     *
     * @param arguments separated by spaces.
     * @param paths further arguments, which come first and may contain spaces.
     */
    final KnownAnswerRun run(final String arguments, final String... paths) throws IOException, InterruptedException {
        final Path out = Files.createTempDirectory(home, "runs");
        final List<String> command = new ArrayList<>(List.of("run", "--out=" + out, "--seed=1"));
        command.addAll(List.of(paths));
        command.addAll(List.of(arguments.split(" ", -1)));
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, FizeauProcess::withDefaultJit, command.toArray(String[]::new))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
        try (Stream<Path> folders = Files.list(out)) {
            final Run run = RunReader.read(
                    folders.filter(Files::isDirectory).findFirst().orElseThrow());
            assertThat(run.rows())
                    .flatMap(Row::forks)
                    .allMatch(fork -> fork.entry().ok());
            return new KnownAnswerRun(run);
        }
    }

    /** Runs one unsliced round. The warm-up is adaptive unless JMH's options contain {@code -wi} or {@code -w}. */
    final KnownAnswerRun runOnce(final String options, final String jmh) throws IOException, InterruptedException {
        return run(options + " --rounds 1 --no-slices --skip-tck -- " + jmh);
    }

    /** Returns the options of a closed loop with 32 B messages. */
    static String closedLoop(final String transports) {
        return "--suites roundtrip --sizes " + MESSAGE_BYTES + " --transports " + transports;
    }

    /** Returns the options of an open loop with 32 B messages. */
    static String openLoop(final String transports, final int ratePerSecond) {
        return "--suites openloop --sizes " + MESSAGE_BYTES + " --transports " + transports + " --rates "
                + ratePerSecond;
    }

    /** Returns JMH's options for one warm-up iteration, and the time of the measurement. */
    static String times(final Duration warmUpTime, final Duration time) {
        return "-wi 1 -w " + warmUpTime.toMillis() + "ms -r " + time.toMillis() + "ms";
    }

    /** Creates a fixture with the client in this JVM and the server in a child process. */
    static BenchmarkFixture newFixture(final String service) {
        return new BenchmarkFixture(new TrialSettings(
                        TCP, SendMode.EACH, MESSAGE_BYTES, TrialSettings.PROCESS, CpuPlacement.AUTO, CpuPlacement.AUTO)
                .withHandler(service, 0));
    }
}
