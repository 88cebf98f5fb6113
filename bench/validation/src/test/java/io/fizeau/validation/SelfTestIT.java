package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the command {@code doctor --self-test}. {@link KnownAnswersIT} checks its experiments. */
@Tag("ci")
class SelfTestIT {
    @TempDir
    Path home;

    @Test
    void shouldReportExpectedAndMeasuredValuesAndKeepTheRuns() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home, "doctor", "--self-test", "--only", "unreachable,link-schedule", "--format", "json")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();

            JsonNode report = new ObjectMapper().readTree(fizeau.out());
            assertThat(report.get("ok").asBoolean()).isTrue();
            assertThat(report.get("outcomes")).hasSize(5);
            assertThat(report.at("/outcomes/0/note").asText()).contains("saturated");
            assertThat(report.at("/outcomes/2/values/expected").asInt()).isEqualTo(212);
            assertThat(report.at("/outcomes/2/values/measured").asInt()).isEqualTo(212);
            assertThat(fizeau.err()).contains("[2/2, ", " left] link-schedule: ");
            assertThat(home.resolve(".fizeau/self-test")).isNotEmptyDirectory();
        }
    }

    @Test
    void shouldEndItsChildrenWhenItIsInterrupted() throws IOException, InterruptedException {
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, "doctor", "--self-test", "--only", "poisson-exponential")) {
            // A fork, and the fork's server.
            fizeau.whileRunning().until(() -> fizeau.handle().descendants().count() > 1);
            final List<ProcessHandle> children = fizeau.handle().descendants().toList();

            fizeau.signal("INT");

            assertThat(fizeau.exitStatus()).isEqualTo(130);
            FizeauProcess.assertExited(children);
            assertThat(fizeau.out()).contains("INCOMPLETE");
        }
    }

    @ParameterizedTest
    @CsvSource({"--out=/dev/null/runs, /dev/null is not a directory", "--only=nope, poisson-exponential"})
    void shouldRejectWithOneLineError(String option, String reason) {
        assertThat(DryRun.execute(home, List.of("doctor", "--self-test", option))
                        .error())
                .contains(reason);
    }
}
