package io.fizeau.bench.coordinator.plain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suite;
import io.fizeau.core.transport.Availability;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.Options;

class BenchmarksMainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void shouldPrintTheListAndThreeValidCommandsWithoutArguments() throws IOException, CommandLineOptionException {
        assertThat(execute()).isZero();

        List<String> lines = out.toString(UTF_8).lines().toList();
        assertThat(lines).containsAll(SuiteListing.suites()).allMatch(line -> line.length() <= 100);
        List<String> commands = lines.stream()
                .filter(line -> line.startsWith("  java -jar benchmarks.jar "))
                .map(line -> line.replaceFirst(".*[.]jar ", ""))
                .toList();
        assertThat(commands).hasSize(3);
        for (String command : commands) {
            assertThat(selection(command).rows().size()).as(command).isBetween(1, 5);
        }
    }

    @Test
    void shouldListEverySuite() throws IOException {
        assertThat(execute("-l")).isZero();

        assertThat(out.toString(UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("  "))
                        .map(line -> line.strip().split(" +", 2)[0]))
                .containsExactlyInAnyOrderElementsOf(BuiltInSuites.all().stream()
                        .map(Suite::label)
                        .distinct()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-f 1                   | name a benchmark",
                "nothing                | no benchmark matches 'nothing'",
                "(                      | is no regular expression",
                "roundtrip -e closed    | -e excludes all",
                "roundtrip -f many      | many",
                "roundtrip -t 2         | use the suite 'connections'",
                "roundtrip -ptransprot=udp | Did you mean 'transport'?",
                "roundtrip -p transport=absent | unknown transport 'absent'",
                "roundtrip -p server=process,thread | takes one value",
                "roundtrip -p payload=x | use 'fizeau run' with --payload",
                "roundtrip -r 2s -to 1s | must exceed the longest iteration",
                "roundtrip -r 0         | -r must be positive",
                "openloop -prof jfr     | fizeau run --flamegraph",
                "roundtrip -prof absent | -prof absent cannot be used",
                "roundtrip -jvm /absent | does not start",
                "roundtrip -jvmArgs -Xbad | does not start",
                "roundtrip -rff /absent/r.csv | cannot write",
                "recovery               | fizeau run --suites recovery"
            })
    void shouldRejectWithoutMeasuring(String arguments, String message) throws IOException {
        assertThat(execute(arguments.split(" "))).isEqualTo(2);

        assertThat(err.toString(UTF_8)).contains(message).hasLineCount(1);
        assertThat(out.size()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "roundtrip                    | RoundTripBenchmark.closed",
                "RoundTrip                    | RoundTripBenchmark.closed",
                "SecurityBenchmark            | SecurityBenchmark.closed SecurityBenchmark.oneWay",
                "SecurityBenchmark -e oneWay  | SecurityBenchmark.closed",
                "security -e oneWay OpenLoopB | SecurityBenchmark.closed OpenLoopBenchmark.offered"
            })
    void shouldSelectSuitesAndRegularExpressions(String arguments, String benchmarks)
            throws CommandLineOptionException {
        assertThat(selection(arguments).rows().stream()
                        .map(PlannedRow::benchmark)
                        .distinct())
                .map(name -> name.replace("io.fizeau.bench.suite.", ""))
                .containsExactlyInAnyOrder(benchmarks.split(" "));
    }

    @Test
    void shouldPlanOrSkipEveryBenchmark() throws CommandLineOptionException {
        JmhSelection selection = selection(".");

        for (Suite suite : BuiltInSuites.all()) {
            assertThat(selection.rows().stream()
                            .map(PlannedRow::benchmark)
                            .anyMatch(suite.descriptor()::containsBenchmark))
                    .as("%s", suite)
                    .isEqualTo(!suite.linkUse().isRequired());
        }
        assertThat(selection.skipped()).anyMatch(line -> line.contains("fizeau run --suites recovery"));
    }

    @Test
    void shouldHaveTheDefaultsOfFizeauRunOverALink() throws CommandLineOptionException {
        assertThat(selection("openloop -p impair=delay=1ms").rows())
                .allMatch(row -> "500".equals(row.params().get("rate")))
                .map(PlannedRow::name)
                .containsExactly("tcp-nio", "aeron-udp");
        assertThat(firstRow("throughput -p impair=delay=1ms")
                        .getOperationsPerInvocation()
                        .get())
                .isOne();
        assertThat(firstRow("throughput -p impair=none")
                        .getOperationsPerInvocation()
                        .get())
                .isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({
        "throughput, 1024, 1000",
        "throughput, 65536, 16",
        "throughput, 1048576, 1",
        "SecurityBenchmark.oneWay, 65536, 16"
    })
    void shouldBoundTheInvocationOfAStreamInBytes(String suite, int bytes, int count)
            throws CommandLineOptionException {
        assertThat(firstRow(suite + " -p transport=tcp-nio?maxMessage=2m+crc32c -p messageBytes=" + bytes)
                        .getOperationsPerInvocation()
                        .get())
                .isEqualTo(count);
    }

    @Test
    void shouldReplaceOnlyTheConflictingJvmOptions() throws CommandLineOptionException {
        assertThat(firstRow("roundtrip -jvmArgs -Xmx1g -jvmArgsAppend -XX:+UseG1GC")
                        .getJvmArgs()
                        .get())
                .contains(BenchmarkJvm.ADD_OPENS, "-Xmx1g", "-XX:+UseG1GC")
                .doesNotContain(BenchmarkJvm.HEAP_MAX, BenchmarkJvm.COLLECTOR);
    }

    @ParameterizedTest
    @CsvSource({
        "roundtrip -bm thrpt, SECONDS",
        "throughput -bm avgt, NANOSECONDS",
        "roundtrip -bm thrpt -tu ms, MILLISECONDS"
    })
    void shouldChooseAUnitThatSuitsTheMode(String arguments, TimeUnit unit) throws CommandLineOptionException {
        assertThat(firstRow(arguments).getTimeUnit().get()).isEqualTo(unit);
    }

    @Test
    void shouldMeasureWholePeriodsOfAChangingRate() throws CommandLineOptionException {
        Options row = firstRow("throughput -p transport=tcp-nio -p impair=delay=2ms:rate=10mbit/1s;0bit/6s");

        assertThat(row.getMeasurementTime().get().convertTo(TimeUnit.MILLISECONDS) % 7_000)
                .isZero();
    }

    private static Options firstRow(String arguments) throws CommandLineOptionException {
        return JmhRow.of(selection(arguments).plans().get(0), JmhCommandLine.parse(List.of(arguments.split(" "))))
                .get(0)
                .options();
    }

    private static JmhSelection selection(String arguments) throws CommandLineOptionException {
        return JmhSelection.of(
                JmhCommandLine.parse(List.of(arguments.split(" "))),
                new HostCapabilities(
                        link -> Availability.available(), Availability::available, () -> true, List.of(), ""));
    }

    private int execute(String... arguments) throws IOException {
        return BenchmarksMain.execute(
                List.of(arguments), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }
}
