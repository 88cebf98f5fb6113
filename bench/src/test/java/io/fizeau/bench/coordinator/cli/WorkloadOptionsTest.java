package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadOptionsTest {
    @TempDir
    Path home;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(home.resolve("t.csv"), "time,request,response\n0,64,64\n1,64,3000000\n2,64,64\n3,64,64\n");
        Files.writeString(home.resolve("small.csv"), "0,64,64\n1,64,300\n2,64,64\n3,64,64\n");
        Files.writeString(home.resolve("bad.csv"), "0,64,64\n1,64\n");
        Files.writeString(home.resolve("samples"), "x".repeat(5_000));
    }

    private DryRun dryRun(String arguments) {
        return DryRun.of(home, arguments.replace("HOME", home.toString()).split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --replay HOME/bad.csv | bad.csv:2: expected the 3 fields",
                "run --replay HOME/t.csv --transports udp | t.csv:3: udp cannot be measured: a message of 3000000 B",
                "run --sizes 64,200/100k --transports tcp-nio,udp | --sizes 200/102400: udp cannot be measured",
                "run --replay HOME/none.csv | is not a file",
                "run --replay HOME/small.csv --suites roundtrip | --replay does not apply to suite roundtrip",
                "run --replay HOME/small.csv --sizes 64 | the trace sets the sizes",
                "run --replay HOME/small.csv --speed 0 | the rate must be from",
                "run --replay HOME/small.csv --speed 2 --rates 1k | --speed cannot be combined",
                "sweep --replay HOME/small.csv --speed 2 | --speed cannot be combined",
                "sweep --replay HOME/small.csv --arrivals poisson | the trace sets the send times",
                "run --workers 1025 | from 1 to 1024",
                "run --workers 4 --suites throughput | does not apply",
                "run --service sleep | sleep:5ms",
                "run --rates 1k/9s;4k | such as '1k/9s;4k/1s'",
                "run --rates 1k/9s;1k/1s | steps of different rates",
                "run --rates 1k/9s;4k/1s --replay HOME/small.csv | --replay",
                "sweep --rates 1k/9s;4k/1s | steps",
                "run --needs secret | is not a guarantee",
                "run --speed 2 | no effect without --replay",
                "run --spread | no effect without --replay",
                "run --replay HOME/small.csv --spread | have different times",
                "run --sizes 200/4k --suites roundtrip,throughput | does not apply to suite throughput",
                "run --payload HOME/samples --suites balancing | --payload does not apply to suite balancing",
                "run --payload HOME/samples | hold only the header",
                "run --payload HOME/samples --sizes 200/8k | would inflate the compression ratio",
                "run --payload HOME/samples --sizes 64 --transports tcp-nio+lz4+batch?bytes=8192 | holds up to 8192",
                "run --payload HOME/samples --sizes 200/4k --transports tcp-nio --server 127.0.0.1:4000 | use --hosts",
                "run -- -p workload=200/4096 | use --sizes or --replay"
            })
    void shouldRejectBeforeMeasuring(String arguments, String reason) {
        assertThat(dryRun(arguments).error()).contains(reason);
    }

    @Test
    void shouldPlanEachSizeAsAScenarioOfTheLatencySuites() {
        assertThat(dryRun("run --transports tcp-nio --sizes 64,200/4KiB")
                        .plan()
                        .lines()
                        .filter(line -> line.startsWith("  ")))
                .containsExactly(
                        "  tcp-nio roundtrip 64 B",
                        "  tcp-nio roundtrip 200 B requests, 4 KiB responses",
                        "  tcp-nio openloop 64 B 10k/s",
                        "  tcp-nio openloop 200 B requests, 4 KiB responses 10k/s");
    }

    @Test
    void shouldPlanAWorkloadAlikeFromOptionsKeysAndJmhParameters() throws IOException {
        String common = " --transports tcp-nio --suites openloop --seed 1";
        Path file = Files.writeString(
                home.resolve("e.yaml"),
                "connections: 8\nservice: sleep:2ms\nworkers: 4\narrivals: [poisson, constant]");
        String plan = dryRun("run " + file + common).plan();

        assertThat(plan).contains("2 rows", "workers=4", "connections=8", "arrivals=poisson");
        assertThat(dryRun("run --connections 8 --service sleep:2ms --workers 4 --arrivals poisson,constant" + common)
                        .plan())
                .isEqualTo(plan);
        assertThat(dryRun("run" + common
                                + " -- -p connections=8 -p service=sleep:2ms -p workers=4 -p arrivals=poisson,constant")
                        .plan()
                        .lines()
                        .filter(line -> line.startsWith("  ")))
                .containsExactlyElementsOf(
                        plan.lines().filter(line -> line.startsWith("  ")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep"})
    void shouldTakeOneFileForARunAndASweep(String command) throws IOException {
        Path file = Files.writeString(
                home.resolve("e.yaml"),
                "suites: openloop\ntransports: tcp-nio,tls-nio\nrates: 2k\nworkers: 4\nslo: p99=20ms\nneeds: encrypted"
                        + "\nprecision: 10%");

        assertThat(dryRun(command + ' ' + file).plan()).contains("2k/s");
    }

    @Test
    void shouldMeasureWholePeriodsOfASurge() {
        assertThat(dryRun("run --transports tcp-nio --suites openloop --rates 1k/9s;4k/1s -- -r 12s")
                        .plan())
                .contains("1 x 20 s measurement");
    }

    @Test
    void shouldMeasureTheWholeTraceOrStateThePart() throws IOException {
        Path experiment =
                Files.writeString(home.resolve("e.yaml"), "transports: tcp-nio,uds\nreplay: small.csv\nspeed: 2");

        assertThat(dryRun("run " + experiment).plan())
                .contains("(4 rows) 2/s", "1 x 2 s measurement", "not sliced")
                .doesNotContain("a fork replays");
        assertThat(dryRun("run " + experiment + " --speed 0.1").plan())
                .contains("a fork replays the first 3 of 4 rows", "-r 40s");
    }

    @Test
    void shouldQuestionTheResolutionAndTheUnitOfATrace() throws IOException {
        Files.writeString(home.resolve("log.csv"), "0,64,64\n".repeat(100) + "1,64,64\n".repeat(100));
        Files.writeString(home.resolve("ms.csv"), "0,64,64\n250,64,64\n1013,64,64\n");

        assertThat(dryRun("run --replay HOME/log.csv").plan())
                .contains("(100 msg/s)", "resolution of 1.00 s", "--spread");
        assertThat(dryRun("run --replay HOME/log.csv --spread").plan())
                .contains("(100 msg/s)")
                .doesNotContain("resolution");
        assertThat(dryRun("run --replay HOME/ms.csv").plan()).contains("time_ms");
        for (String heading : new String[] {"time_ms", "time (s)"}) {
            Files.writeString(
                    home.resolve("unit.csv"), heading + ",request,response\n0,64,64\n2000,64,64\n900000,64,64\n");
            assertThat(dryRun("run --replay HOME/unit.csv --rates 10").plan()).doesNotContain("milliseconds");
        }
    }

    /** Each of the two recordings has 1,000 rows in 10 s. */
    @ParameterizedTest
    @CsvSource({"constant:1ms, 10", "sleep:1ms, 40"})
    void shouldAllowALongerWarmUpIfTheHandlerBlocks(String service, int seconds) {
        assertThat(dryRun("run --transports tcp-nio --suites openloop --rates 100 -- -p service=" + service)
                        .plan())
                .contains("plus up to " + seconds + " s adaptive");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--speed 1 | (first 1000 of 2000 rows) 33.3333/s | 1 x 30 s measurement",
                "--speed 2,10 | (first 1000 of 2000 rows) 166.667/s | 1 x 30 s measurement",
                "--speed 1 -- -r 2s | (first 200 of 2000 rows) 100/s | 1 x 2 s measurement",
                "--rounds 4 --duration 12s | (first 300 of 2000 rows) 100/s | 1 x 3 s measurement",
                "--rates 20 | (first 600 of 2000 rows) 20/s | 1 x 30 s measurement",
                "--rates 100 | (2000 rows) 100/s | 1 x 20 s measurement"
            })
    void shouldTakeTheRateAndTheTimeFromTheExcerptThatIsReplayed(String options, String row, String time)
            throws IOException {
        StringBuilder trace = new StringBuilder("time_ms,request,response\n");
        for (int i = 0; i < 2_000; i++) {
            trace.append(i * 10 + i / 1_000 * 36_000_000).append(",120,900\n");
        }
        Files.writeString(home.resolve("gaps.csv"), trace);

        assertThat(dryRun("run --transports tcp-nio --replay HOME/gaps.csv " + options)
                        .plan())
                .contains(row, time);
    }
}
