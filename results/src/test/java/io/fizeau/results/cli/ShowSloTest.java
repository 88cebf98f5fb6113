package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.cli.RunCommands.CliOutcome;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests {@code show --slo} and {@code --needs}. */
class ShowSloTest {
    private static final String LIMIT = "--slo=p99=100us";

    private RunFolderBuilder run;

    @BeforeEach
    void declareTransports(@TempDir final Path folder) {
        run = new RunFolderBuilder(folder)
                .transport("tcp-nio", "spinning", "reliable", "ordered")
                .transport("udp", "spinning", "boundaries");
    }

    /** Each word describes one of the forks. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp-nio | close close close         | 0 | MEETS     | ''
            tcp-nio | slow slow                 | 1 | FAILS     | p99 over 100 us in 2 of 2 forks
            tcp-nio | fast fast fast slow       | 3 | UNDECIDED | p99 is between 29.2 us and 220 us
            tcp-nio | fast                      | 3 | UNDECIDED | fewer than two forks
            tcp-nio | fast fast fast lagging    | 0 | MEETS     | ''
            tcp-nio | fast fast fast lowMax     | 0 | MEETS     | ''
            tcp-nio | slowTail slowTail         | 3 | UNDECIDED | p99 over 100 us, but the load generator was late in 2 of 2 forks
            tcp-nio | slowMedian slowMedian     | 1 | FAILS     | p50 over 100 us in 2 of 2 forks
            tcp-nio | overloaded overloaded     | 1 | FAILS     | saturated in 2 of 2 forks
            tcp-nio | fast overloaded           | 3 | UNDECIDED | saturated in 1 of 2 forks
            tcp-nio | fast fast fast overloaded | 3 | UNDECIDED | saturated in 1 of 4 forks
            tcp-nio | lossy lossy               | 1 | FAILS     | messages missing in 2 of 2 forks
            udp     | lossy lossy               | 1 | FAILS     | messages missing in 2 of 2 forks
            udp     | fast fast fast lossy      | 3 | UNDECIDED | messages missing in 1 of 4 forks
            """)
    void shouldDecideOnlyOnClearEvidence(
            final String transport, final String forks, final int status, final String verdict, final String reason)
            throws IOException {
        addOpenLoop(transport, "10k", forks);

        assertOnlyRow(status, verdict, reason);
    }

    @ParameterizedTest
    @CsvSource({"fast fast", "slow slow"})
    void shouldNotDecideOnAnInvalidRow(final String forks) throws IOException {
        addOpenLoop("tcp-nio", "10k", forks);
        run.tck(0, "FAILED", "loses messages");

        assertOnlyRow(ExitStatus.INVALID, "UNDECIDED", "invalid: conformance tests failed");
    }

    @Test
    void shouldNotPassARowWithAFailedFork() throws IOException {
        for (int round = 0; round < 4; round++) {
            run.closed(round, "tcp-nio", 8_000);
        }
        run.failed(4, RunFolderBuilder.CLOSED, "tcp-nio", "crashed");

        assertOnlyRow(ExitStatus.INVALID, "UNDECIDED", "a fork failed");
    }

    @Test
    void shouldFailARowWhoseForksAllGaveUpOnTheirBacklog() throws IOException {
        for (int round = 0; round < 2; round++) {
            run.failed(round, RunFolderBuilder.OPEN_LOOP, "tcp-nio", "saturated");
            run.finding(new ForkFinding(
                    ForkFinding.SATURATED, ForkImpact.DISTORTION, "saturated", "the backlog did not drain"));
        }

        assertOnlyRow(ExitStatus.FAILED, "FAILS", "saturated in 2 of 2 forks");
    }

    @Test
    void shouldNotCallAServerSaturatedThatLeavesRequestsUnanswered() throws IOException {
        for (int round = 0; round < 2; round++) {
            run.customMetrics(
                    round,
                    "OpenLoopBenchmark.offered",
                    Map.of("transport", "tcp-nio", "rate", "1000"),
                    1_000,
                    Map.of(
                            "response:p50",
                            8e3,
                            "response:p99",
                            9e3,
                            "response:max",
                            9e3,
                            "messages:scheduled",
                            1e3,
                            "messages:accepted",
                            1e3,
                            "messages:onTime",
                            1e3,
                            Metrics.UNANSWERED.id(),
                            0.05));
        }

        assertOnlyRow(ExitStatus.FAILED, "FAILS", "requests unanswered in 2 of 2 forks");
    }

    @Test
    void shouldFailATailThatIsFarBeyondItsLimitInEveryFork() {
        assertThat(RunCommands.execute("show", "reference/overview.zip", "--slo=p99=7us")
                        .out())
                .containsPattern("tcp-nio .* fails +p99 over 7.00 us")
                .containsPattern("aeron-udp .* fails +p99 over 7.00 us")
                .containsPattern("aeron-ipc .* meets");
    }

    @Test
    void shouldApplyEveryLimit() {
        addOpenLoop("tcp-nio", "10k", "fast fast");

        assertThat(show("--slo=p99=100us,p50=10us").out()).containsPattern("tcp-nio .* fails +p50 over 10.0 us");
    }

    @Test
    void shouldFailAFastTransportWithoutARequiredGuarantee() {
        addOpenLoop("tcp-nio", "10k", "fast fast");
        addOpenLoop("udp", "10k", "fast fast");

        assertThat(show(LIMIT).out()).contains("met by tcp-nio, udp.");
        assertThat(show(LIMIT, "--needs=ordered,reliable").out())
                .contains("met by tcp-nio; missed by udp.")
                .containsPattern("udp .* fails +does not guarantee ordered, reliable");
    }

    @ParameterizedTest
    @CsvSource({"fast fast, 0", "slow slow, 1", "fast slow, 3"})
    void shouldSucceedOnlyIfEveryScenarioIsMet(final String forksAtHighRate, final int status) {
        addOpenLoop("tcp-nio", "10k", "fast fast");
        addOpenLoop("tcp-nio", "20k", forksAtHighRate);
        addOpenLoop("udp", "20k", "slow slow");

        assertThat(show(LIMIT).status()).isEqualTo(status);
    }

    @Test
    void shouldSayThatAClosedLoopHasNoRate() {
        addOpenLoop("tcp-nio", "10k", "fast fast");
        assertThat(show(LIMIT).out()).doesNotContain("offered rate");

        run.closed(0, "udp", 8_000).closed(1, "udp", 8_000);

        assertThat(show(LIMIT).out()).contains("Round trip, 32 B, no offered rate: met by udp.", "a closed loop waits");
    }

    @Test
    void shouldMoveTheReasonsIntoTheSummaryIfTheTableExceedsAScreen() {
        for (int rate = 1; rate <= 7; rate++) {
            addOpenLoop("tcp-nio", rate + "k", "fast fast");
            addOpenLoop("udp", rate + "k", "slow slow");
        }

        assertThat(show(LIMIT).out())
                .containsIgnoringWhitespaces(
                        "7000 msg/s: met by tcp-nio; missed by udp (p99 over 100 us in 2 of 2 forks).")
                .doesNotContain("30.0 us");
        assertThat(show(LIMIT, "--full").out()).contains("30.0 us");
    }

    @Test
    void shouldPrintMarkdownAndCsv() {
        addOpenLoop("tcp-nio", "10k", "fast fast");

        assertThat(show(LIMIT, "--format=markdown").out()).contains("| tcp-nio | 30.0 us | 30.0-30.0 | meets |");
        assertThat(show("--slo=p50=1ms,p99=100us", "--format=csv").out())
                .hasLineCount(3)
                .contains("test,openloop,open,", ",p99,100000,30000,30000,30000,2,false,false,MEETS,,true,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --slo=throughput=1ms               | the known percentiles are p50
            --slo=p99=1ms --needs=fast         | they have: ordered, reliable
            --needs=ordered                    | --needs requires --slo
            --slo=p99=1ms --html               | --html cannot be combined with --slo
            --slo=p99=1ms --svg                | --svg cannot be combined with --slo
            --slo=p99=1ms --why=udp            | --why cannot be combined with --slo
            --slo=p99=1ms --progress           | --progress cannot be combined with --slo
            --slo=p99=1ms --strict             | --strict cannot be combined with --slo
            --slo=p99=1ms --baseline=udp       | --baseline cannot be combined with --slo
            --slo=p99=1ms --fail-on-regression | --fail-on-regression cannot be combined with --slo
            """)
    void shouldRejectAnOptionThatCannotTakeEffect(final String options, final String message) {
        addOpenLoop("tcp-nio", "10k", "fast fast");

        assertRejected(show(options.split(" ", -1)), message);
    }

    @Test
    void shouldRejectALimitThatNoRowMeasures() {
        run.oneWay(0, "tcp-nio", "single", 1e6).oneWay(1, "tcp-nio", "single", 1e6);

        assertRejected(show(LIMIT), "--slo p99=100us cannot be checked");
    }

    @Test
    void shouldReferToSweepForTheHighestRate() {
        assertRejected(RunCommands.execute("show", "src/test/runs/sweep", LIMIT), "fizeau sweep --slo");
    }

    private void addOpenLoop(final String spec, final String rate, final String forks) {
        int round = 0;
        for (final String fork : forks.split(" ", -1)) {
            switch (fork) {
                case "fast" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 15_000, 30_000);
                case "close" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 15_000, 99_000);
                case "slow" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 15_000, 101_000);
                case "lagging" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 15_000, 60_000, 40_000);
                case "lowMax" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 15_000, 30_000, 20_000);
                case "slowTail" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 15_000, 900_000, 800_000);
                case "slowMedian" -> run.openLoop(round, spec, rate, 10_000, 10_000, 0, 200_000, 900_000, 800_000);
                case "overloaded" -> run.openLoop(round, spec, rate, 10_000, 5_000, 0, 15_000, 30_000);
                case "lossy" -> run.openLoop(round, spec, rate, 10_000, 9_999, 1, 15_000, 30_000);
                default -> throw new IllegalArgumentException(fork);
            }
            round++;
        }
    }

    private void assertOnlyRow(final int status, final String verdict, final String reason) throws IOException {
        final CliOutcome outcome = show(LIMIT, "--format=json");
        final JsonNode json = new ObjectMapper().readTree(outcome.out());
        assertThat(json.at("/records/0/reason").asString()).isEqualTo(reason);
        assertThat(json.at("/records/0/verdict").asString()).isEqualTo(verdict);
        assertThat(json.at("/verdict").asString()).isEqualTo(verdict);
        assertThat(outcome.status()).isEqualTo(status);
    }

    private static void assertRejected(final CliOutcome outcome, final String message) {
        assertThat(String.join("\n", outcome.errors())).contains(message);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.status()).isEqualTo(ExitStatus.BAD_INPUT);
    }

    private CliOutcome show(final String... options) {
        final List<Object> arguments = new ArrayList<>(List.of("show", run.write()));
        arguments.addAll(List.of(options));
        return RunCommands.execute(arguments.toArray());
    }
}
