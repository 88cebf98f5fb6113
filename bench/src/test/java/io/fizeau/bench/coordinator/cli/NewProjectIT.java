package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a project from {@code fizeau new} builds with Maven, passes the TCK, and can be measured. */
@Timeout(600)
class NewProjectIT {
    private static final long BUILD_TIMEOUT_SECONDS = 400;

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"transport, my-wire, my-wire, MyWire, 3", "layer, my-sum, tcp-nio+my-sum, MySum, 3"})
    void shouldCreateAProjectThatIsBuiltAndMeasured(String kind, String name, String spec, String type, int rows)
            throws IOException, InterruptedException {
        Path project = home.resolve("project");
        run("new", kind, name, project.toString());

        String build = build(project);

        assertThat(build).contains("BUILD SUCCESS");
        // The TCK ran: tests that do not apply were skipped, and the others passed.
        String report = Files.readString(project.resolve("target/surefire-reports/example." + type + "Test.txt"));
        assertThat(report).contains("Failures: 0, Errors: 0").containsPattern("Tests run: [1-9]\\d");

        String[] runArguments = {
            "run", "--plugin", project.toString(), "--transports", spec, "--rounds", "1", "--skip-tck", "--"
        };
        run(Stream.concat(Stream.of(runArguments), Stream.of("-wi", "1", "-w", "100ms", "-i", "1", "-r", "100ms"))
                .toArray(String[]::new));
        JsonNode results =
                new ObjectMapper().readTree(Files.readString(runFolder().resolve("jmh.json")));
        assertThat(results)
                .hasSize(rows)
                .allSatisfy(
                        row -> assertThat(row.get("primaryMetric").get("score").asDouble())
                                .isPositive());
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
    }

    private String build(Path project) throws IOException, InterruptedException {
        Path log = home.resolve("build.log");
        ProcessBuilder builder = new ProcessBuilder("./mvnw", "-B", "package")
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(BUILD_TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(log);
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.findFirst().orElseThrow();
        }
    }
}
