package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values and experiment files as people type and save them. */
class TypedInputTest {
    private static final String ROUND_TRIP = "suites: roundtrip\ntransports: tcp-nio\n";

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1,024 | 1024", "65,536 | 65536", "64,4,096 | 4096", "200/16,384 | 16384", "1,048,576 | 1048576"})
    void shouldRefuseThousandsSeparators(String sizes, String number) throws IOException {
        String advice = "is ambiguous: write " + number + " for one value";

        assertThat(run("--suites=roundtrip", "--sizes=" + sizes).error()).contains(advice);
        assertThat(file(ROUND_TRIP + "sizes: [" + sizes + ']').error()).contains(":3: ", advice);
        assertThat(file(ROUND_TRIP + "sizes:\n  - " + sizes).error()).contains(advice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"64,256 | 64 B | 256 B", "32B,768B | 32 B | 768 B", "32, 768 | 32 B | 768 B"})
    void shouldAcceptLists(String sizes, String first, String second) throws IOException {
        assertThat(run("--suites=roundtrip", "--sizes=" + sizes).plan()).contains(first, second);
        assertThat(file(ROUND_TRIP + "sizes: [" + sizes + ']').plan()).contains(first, second);
    }

    @Test
    void shouldRefuseACommaInAnElementOfAListAndKeepTheUnit() throws IOException {
        assertThat(file(ROUND_TRIP + "sizes:\n  - 48,500").error()).contains(":4: ", "write 48500 for one value");
        assertThat(run("--suites=roundtrip", "--sizes=32,768k").error()).contains("write 32768k", "\"32, 768k\"");
    }

    @Test
    void shouldPlanOneRowForEachRate() {
        assertThat(run("--suites=openloop", "--rates=1.1k,1.1K,1100").plan())
                .containsOnlyOnce("1.1k/s")
                .doesNotContain("1.1K/s", "1100/s");
        assertThat(run("--suites=openloop", "--rates=10,000").error()).contains("write 10000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"roundtrip", "throughput", "openloop", "connections", "fanout", "consensus"})
    void shouldRefuseAMessageWithoutRoomForItsHeader(String suite) {
        assertThat(run("--suites=" + suite, "--sizes=24").error()).contains("--sizes must be at least 32");
        assertThat(run("--suites=" + suite, "--sizes=32").plan()).contains("tcp-nio");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadAnExperimentFileWithAByteOrderMark(String encoding) throws IOException {
        assertThat(file('\uFEFF' + ROUND_TRIP, Charset.forName(encoding)).plan())
                .contains("tcp-nio");
    }

    @Test
    void shouldNameTheEncodingAsTheCause() throws IOException {
        assertThat(file(ROUND_TRIP + "label: caf\u00e9\n", StandardCharsets.ISO_8859_1)
                        .error())
                .contains("save it as UTF-8")
                .doesNotContain("Exception");
    }

    private DryRun run(String suites, String option) {
        return DryRun.of(home, "run", "--transports=tcp-nio", suites, option);
    }

    private DryRun file(String text) throws IOException {
        return file(text, StandardCharsets.UTF_8);
    }

    private DryRun file(String text, Charset encoding) throws IOException {
        return DryRun.of(
                home,
                "run",
                Files.writeString(home.resolve("e.yaml"), text, encoding).toString());
    }
}
