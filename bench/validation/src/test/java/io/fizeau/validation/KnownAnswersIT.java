package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each experiment of {@code doctor --self-test} as a user does, and fails if it misses its known answer. */
@Tag("alone")
@Tag("known-answer")
class KnownAnswersIT {
    private static final String[] COLUMNS = {"experiment", "metric", "expected", "measured", "verdict", "note"};

    @TempDir
    Path home;

    static Stream<String> experiments() {
        return SelfTests.named(List.of()).stream().map(SelfTest::name);
    }

    @ParameterizedTest
    @MethodSource("experiments")
    void shouldMeasureTheKnownAnswer(String experiment) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home, FizeauProcess::withDefaultJit, "doctor", "--self-test", "--only", experiment, "--format=json")) {
            int status = fizeau.exitStatus();
            assertThat(status).as(fizeau.out() + fizeau.err()).isIn(ExitStatus.OK, ExitStatus.INVALID);

            JsonNode outcomes = new ObjectMapper().readTree(fizeau.out()).path("outcomes");
            outcomes.forEach(outcome -> System.out.println(Stream.of(COLUMNS)
                    .map(column -> outcome.path(column).asText())
                    .collect(Collectors.joining(" | "))));
            List<JsonNode> noisy = withVerdict(outcomes, SelfTestVerdict.HOST_TOO_NOISY);
            List<JsonNode> skipped = withVerdict(outcomes, SelfTestVerdict.SKIPPED);
            assertThat(outcomes).isNotEmpty();
            assertThat(withVerdict(outcomes, SelfTestVerdict.FAILED)).isEmpty();
            assertThat(status).isEqualTo(noisy.isEmpty() ? ExitStatus.OK : ExitStatus.INVALID);
            assumeTrue(skipped.isEmpty(), () -> skipped.get(0).path("note").asText());
            assumeTrue(noisy.isEmpty(), () -> "host too noisy for " + experiment + ": " + noisy);
        }
    }

    private static List<JsonNode> withVerdict(JsonNode outcomes, SelfTestVerdict verdict) {
        return outcomes.valueStream()
                .filter(outcome -> outcome.path("verdict").asText().equals(verdict.name()))
                .toList();
    }
}
