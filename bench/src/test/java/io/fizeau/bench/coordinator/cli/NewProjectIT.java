package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests that a project from {@code fizeau new} builds with Maven, passes the TCK, and can be measured. */
@Tag("release")
class NewProjectIT {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"transport, my-wire, my-wire?noDelay=true, MyWire", "layer, my-sum, tcp-nio+my-sum, MySum"})
    void shouldCreateAProjectThatIsBuiltAndMeasured(String kind, String name, String spec, String type)
            throws IOException, InterruptedException {
        Path project = home.resolve("project");
        run("new", kind, name, project.toString());

        assertThat(project.resolve("README.md")).content().doesNotContain(home.toString());
        String build = shell(project, "./mvnw -B package");

        assertThat(build).contains("BUILD SUCCESS");
        // The TCK ran: tests that do not apply were skipped, and the others passed.
        String report = Files.readString(project.resolve("target/surefire-reports/example." + type + "Test.txt"));
        assertThat(report).contains("Failures: 0, Errors: 0").containsPattern("Tests run: [1-9]\\d");

        String[] runArguments = {
            "run",
            "--plugin",
            project.toString(),
            "--transports",
            spec,
            "--preset=quick",
            "--rounds=1",
            "--skip-tck",
            "--"
        };
        run(Stream.concat(Stream.of(runArguments), Stream.of("-wi", "1", "-w", "100ms", "-i", "1", "-r", "100ms"))
                .toArray(String[]::new));
        JsonNode results =
                new ObjectMapper().readTree(Files.readString(runFolder().resolve("jmh.json")));
        assertThat(results)
                .hasSize(3)
                .allSatisfy(
                        row -> assertThat(row.get("primaryMetric").get("score").asDouble())
                                .isPositive());
    }

    @Test
    void shouldFailTheCiRecipeOnARegression() throws IOException, InterruptedException {
        Path project = home.resolve("project");
        run("new", "layer", "my-sum", project.toString());
        Path launcher = Files.writeString(
                home.resolve("fizeau"),
                "#!/bin/sh\nexec \"$JAVA_HOME/bin/java\" --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"
                        + " -Djmh.ignoreLock=true '-Dfizeau.home=" + home + "' -cp '"
                        + System.getProperty("java.class.path") + "' " + FizeauCommand.class.getName() + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        shell(project, "git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm base");
        Path source = project.resolve("src/main/java/example/MySum.java");
        Files.writeString(
                source,
                Files.readString(source)
                        .replace(
                                "int sum = 1;",
                                "int sum = 1; for (long t = System.nanoTime(); System.nanoTime() - t < 20_000; ) {}"));

        String log = shell(
                project,
                "FIZEAU=../fizeau GITHUB_STEP_SUMMARY=../step.md sh ci/compare HEAD --suites roundtrip --sizes 32"
                        + " --metric p50 -- -wi 1 -w 200ms -i 1 -r 200ms; echo exit $?");

        assertThat(log).contains("REGRESSED").endsWith("exit 1\n");
        assertThat(home.resolve("step.md")).content().contains("|", "tcp-nio+my-sum", "slower", "REGRESSED");
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
    }

    private String shell(Path project, String commandLine) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", commandLine)
                .directory(project.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try (FizeauProcess shell = FizeauProcess.start(home, builder)) {
            shell.exitStatus();
            return shell.out();
        }
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.findFirst().orElseThrow();
        }
    }
}
