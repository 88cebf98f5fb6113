package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.cli.RunCommands.CliOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the rows of one JMH file. A set takes three times as long as a list, and {@code remove} seven times as long as {@code add}. */
class JmhRowsTest {
    private Path file;

    @BeforeEach
    void writeFile(@TempDir Path directory) throws IOException {
        StringJoiner results = new StringJoiner(",", "[", "]");
        for (String method : new String[] {"add", "remove"}) {
            for (String type : new String[] {"list", "set"}) {
                for (int size : new int[] {1, 100}) {
                    int score = size * (type.equals("set") ? 3 : 1) * (method.equals("remove") ? 7 : 1);
                    results.add("""
                            {"jmhVersion": "1.37", "benchmark": "a.Bench.%s", "mode": "avgt", "threads": 1, "forks": 1,
                             "params": {"type": "%s", "size": "%d", "seed": "%3$d"},
                             "primaryMetric": {"score": %d, "scoreUnit": "ns/op", "rawData": [[%4$d]]}}
                            """.formatted(method, type, size, score));
                }
            }
        }
        file = Files.writeString(directory.resolve("jmh.json"), results.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "show, list, set, 3.00",
        "compare, type=set, list, 0.333",
        "show, add, remove, 7.00",
        "compare, remove, add, 0.143"
    })
    void shouldCompareWithAValueOrAMethod(String command, String baseline, String row, String ratio) {
        CliOutcome outcome = RunCommands.execute(command, file, "--baseline", baseline);

        assertThat(outcome.status()).isZero();
        assertThat(outcome.out()
                        .lines()
                        .filter(line -> line.startsWith("Bench.") && line.matches(".*\\b" + row + " .* [nu]s .*")))
                .hasSize(4)
                .allSatisfy(line -> assertThat(line).endsWith(' ' + ratio));
    }

    @Test
    void shouldListTheNamesIfAValueIsAmbiguous() {
        CliOutcome outcome = RunCommands.execute("show", file, "--baseline", "100");

        assertThat(outcome.status()).isEqualTo(ExitStatus.BAD_INPUT);
        assertThat(String.join("", outcome.errors())).contains("size=100", "seed=100", "remove");
    }

    @Test
    void shouldKeepPackagesModesAndBatchSizesApart() throws IOException {
        StringJoiner results = new StringJoiner(",", "[", "]");
        for (String row : new String[] {
            "a.Bench.read avgt 1 1",
            "a.Bench.write avgt 2 1",
            "b.Bench.read avgt 1 1",
            "b.Bench.write avgt 3 1",
            "b.Bench.cold ss 500 1",
            "b.Bench.batched avgt 900 1000"
        }) {
            results.add("""
                    {"benchmark": "%s", "mode": "%s", "primaryMetric": {"score": %s, "scoreUnit": "ns/op", "rawData": [[%3$s]]},
                     "measurementBatchSize": %4$s}
                    """.formatted((Object[]) row.split(" ", -1)));
        }
        Files.writeString(file, results.toString());

        String text = RunCommands.execute("show", file, "--baseline", "read").out();

        assertThat(text.lines().filter(line -> line.matches("\\S+ .* ns +1 +[\\d.]+")))
                .map(line -> line.replaceAll(" .* ", " "))
                .containsExactly("a.Bench.write 2.00", "b.Bench.write 3.00");
    }
}
