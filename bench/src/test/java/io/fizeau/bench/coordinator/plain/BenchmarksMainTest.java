package io.fizeau.bench.coordinator.plain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.VerboseMode;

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
        assertThat(SuiteListing.labelsWithoutLink()).contains("roundtrip").doesNotContain("recovery");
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
    void shouldMakeJmhSelectSuitesAndRegularExpressions(String arguments, String benchmarks)
            throws CommandLineOptionException {
        CommandLineOptions options = new CommandLineOptions(
                selection(arguments).select(List.of(arguments.split(" "))).toArray(String[]::new));
        OutputFormat silent =
                OutputFormatFactory.createFormatInstance(new PrintStream(out, true, UTF_8), VerboseMode.SILENT);

        assertThat(BenchmarkList.defaultList().find(silent, options.getIncludes(), options.getExcludes()))
                .extracting(BenchmarkListEntry::getUsername)
                .map(name -> name.replace("io.fizeau.bench.suite.", ""))
                .containsExactlyInAnyOrder(benchmarks.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "roundtrip                                        | -p messageBytes=32 | 5 rows, for at least 80 s",
                "roundtrip -p messageBytes=64,128 -f 1 -wi 0 -i 2 | ''                 | 10 rows, for at least 20 s",
                "roundtrip security -p transport=tls-nio          | ''                 | 9 rows, for at least 144 s"
            })
    void shouldMeasureOneSizeUnlessSizesAreGivenOrDiffer(String arguments, String defaults, String announcement)
            throws CommandLineOptionException {
        JmhSelection selection = selection(arguments);

        assertThat(String.join(" ", selection.defaultArguments())).isEqualTo(defaults);
        assertThat(selection.describe().get(0)).contains(announcement);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "roundtrip -p impair=none                              | ''",
                "roundtrip -p impair=delay=1ms                         | -p transport=tcp-blocking,tcp-nio,aeron-udp",
                "throughput -p impair=delay=1ms -p transport=udp       | -opi 1",
                "throughput security -p impair=loss=1% -p transport=udp | -opi 1",
                "throughput connections -p impair=loss=1% -p transport=udp | ''"
            })
    void shouldAdaptTheDefaultsToAnImpairedLink(String arguments, String defaults) throws CommandLineOptionException {
        assertThat(String.join(" ", selection(arguments + " -p messageBytes=64").defaultArguments()))
                .isEqualTo(defaults);
    }

    private static JmhSelection selection(String arguments) throws CommandLineOptionException {
        CommandLineOptions options = new CommandLineOptions(arguments.split(" "));
        return JmhSelection.of(options.getIncludes(), options);
    }

    private int execute(String... arguments) throws IOException {
        return BenchmarksMain.execute(
                List.of(arguments), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }
}
