package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The error rates and the power of the comparison of merged percentiles, on simulated forks with rare pauses. */
@Tag("release")
@Tag("gate")
class TailCalibrationTest {
    private static final int RUNS = 200;
    private static final int POOL_SIZE = 200;
    private static final RunChecks GATE = new RunChecks(List.of("p99"), 0, true, false);
    private static final SequentialStoppingRule RULE = new SequentialStoppingRule(0, GATE);

    private final SplittableRandom random = new SplittableRandom(82);
    private final Random order = new Random(82);

    static List<PausingServer> servers() {
        List<PausingServer> servers = new ArrayList<>(List.of(PausingServer.STEADY));
        for (double pauseSeconds : new double[] {0.06, 0.4}) {
            for (double share : new double[] {0.003, 0.008, 0.01, 0.015, 0.03, 0.1}) {
                servers.add(new PausingServer(pauseSeconds, pauseSeconds / share, true));
                servers.add(new PausingServer(pauseSeconds, pauseSeconds / share, false));
            }
        }
        return servers;
    }

    @ParameterizedTest
    @MethodSource("servers")
    void shouldRarelyFindADifferenceBetweenEqualServers(PausingServer server) {
        List<Samples> pool = new ArrayList<>();
        while (pool.size() < POOL_SIZE) {
            pool.add(Samples.of(PausingServer.histogram(server.fork(random))));
        }
        int fixedCount = 0;
        int sequentialCount = 0;
        for (int run = 0; run < RUNS; run++) {
            Collections.shuffle(pool, order);
            fixedCount += differs(pool, 4, 0.95) ? 1 : 0;
            sequentialCount += IntStream.of(4, 6, 9, 15, 30).anyMatch(rounds -> differs(pool, rounds, 0.99)) ? 1 : 0;
        }

        assertThat(Math.max(fixedCount, sequentialCount)).isLessThanOrEqualTo(RUNS / 20);
    }

    private static boolean differs(List<Samples> pool, int rounds, double level) {
        MergedPercentile baseline = MergedPercentile.of(pool.subList(0, rounds), 99);
        return MergedPercentile.of(pool.subList(POOL_SIZE - rounds, POOL_SIZE), 99)
                .ratioTo(baseline, rounds, level)
                .isSignificant();
    }

    /** A gate's default time limit allows four times the first four rounds. */
    @ParameterizedTest
    @CsvSource({"0.4, 8, 4", "0.14, 4, 4", "0.4, 8, 15", "0.14, 4, 15"})
    void shouldFailTheGateOfAPausingServer(
            double pauseSeconds, double periodSeconds, int maxRounds, @TempDir Path folder) throws IOException {
        RunFolderBuilder builder =
                new RunFolderBuilder(folder).transport("tcp-nio", "spinning").transport("uds", "spinning");
        if (maxRounds > Verdict.MIN_ROUNDS) {
            builder.manifest().putPOJO("stopping", new StoppingStatus(0, 600, StoppingState.RESOLVED));
        }
        PausingServer server = new PausingServer(pauseSeconds, periodSeconds, true);
        for (int round = 0; round < POOL_SIZE; round++) {
            PausingServer.addFork(builder, folder, round, "tcp-nio", PausingServer.STEADY.fork(random), Map.of());
            PausingServer.addFork(builder, folder, round, "uds", server.fork(random), Map.of());
        }
        Run pool = RunReader.read(builder.write());

        List<GateOutcome> outcomes =
                Stream.generate(() -> gate(pool, maxRounds)).limit(RUNS).toList();
        int failedCount = Collections.frequency(outcomes, GateOutcome.REGRESSED);
        int passedCount = Collections.frequency(outcomes, GateOutcome.PASSED);

        assertThat(passedCount).isLessThanOrEqualTo(RUNS / 20);
        assertThat(failedCount).isGreaterThanOrEqualTo(RUNS * 4 / 5);
    }

    private GateOutcome gate(Run pool, int maxRounds) {
        Set<Integer> rounds = new HashSet<>();
        RunEvaluation evaluation;
        do {
            int count = RULE.roundsAtNextLook(rounds.size());
            while (rounds.size() < count) {
                rounds.add(random.nextInt(POOL_SIZE));
            }
            evaluation = RunEvaluation.of(pool.filter(fork -> rounds.contains(fork.round())), "", GATE);
        } while (rounds.size() < maxRounds && !RULE.unresolvedRows(evaluation).isEmpty());
        return evaluation.gate().outcome();
    }
}
