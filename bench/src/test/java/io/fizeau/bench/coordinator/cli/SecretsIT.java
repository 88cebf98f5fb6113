package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.plain.BenchmarksMain;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Variant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No file of a run and no output has a secret of a JVM option. Every secret here contains {@value #MARK}. */
@Tag("ci")
class SecretsIT {
    private static final String MARK = "MADEUP";
    private static final String SHORT_FORKS = " -wi 1 -w 100ms -i 1 -r 100ms";
    private static final String ROUND_TRIP = "run --suites roundtrip --transports tcp-nio --skip-tck --rounds 1 ";

    @TempDir
    Path home;

    @TempDir
    Path inputs;

    @Test
    void shouldKeepVariantsApartThatDifferOnlyInASecret() throws Exception {
        Path file = Files.writeString(inputs.resolve("e.yaml"), """
                jvmArgs: -Dplain=kept
                variants:
                  a: {jvmArgs: "-Dapi.token='MADEUP -XMADEUP'"}
                  b: {jvmArgs: "-Dapi.token=\\"MADEUP's\\""}
                """);

        String output = run(ROUND_TRIP + file + " --" + SHORT_FORKS, ExitStatus.OK);

        assertThat(output + storedText()).doesNotContain(MARK).contains("-Dplain=kept", "-Xss2m");
        List<Variant> variants =
                RunReader.read(runFolder()).manifest().comparison().variants();
        assertThat(variants.get(0).isIdenticalTo(variants.get(1))).isFalse();
        assertThat(DryRun.of(home, "run", runFolder().resolve("experiment.yaml").toString())
                        .error())
                .contains("-Dapi.token=");
    }

    @Test
    void shouldRedactEveryProperty() throws Exception {
        String output = run(ROUND_TRIP + "--redact --jvm-args=-Dplain=MADEUP -- -jvmArgs -Db=MADEUP" + SHORT_FORKS, 0);

        assertThat(output + storedText()).doesNotContain(MARK).contains("-Dplain=<value>");
    }

    @Test
    void shouldNameTheEndOfAJarsForkWithoutItsSecrets() throws Exception {
        Path jar = inputs.resolve("demo.jar");
        JmhJar.write(jar, """
                @Benchmark @Fork(jvmArgsAppend = "-Ddeclared.key=MADEUP-declared") public void works() {}
                @Benchmark public void quoting() {
                    System.out.println(System.getProperty("https.proxyPassword"));
                    throw new IllegalStateException("rejected " + System.getProperty("db.password"));
                }
                @Benchmark @Fork(jvmArgsAppend = {"-Xmx64m", "-XX:+ExitOnOutOfMemoryError"})
                public Object heap() { return new byte[200 << 20]; }
                @Benchmark public int killed() throws Exception {
                    return new ProcessBuilder("sh", "-c", "kill -9 " + ProcessHandle.current().pid()).start().waitFor();
                }
                """);

        String output = run("run " + jar + " --rounds 1 --jvm-args=-Ddb.password=MADEUP-db --" + SHORT_FORKS, 1);

        assertThat(output + storedText()).doesNotContain(MARK);
        assertThat(output).contains("rejected <value>", "java.lang.OutOfMemoryError", "(SIGKILL)");
    }

    @Test
    void shouldMaskTheResultsOfBenchmarksJar() throws Exception {
        Path result = Files.createDirectories(home.resolve("results")).resolve("result.json");

        String output = run(
                BenchmarksMain.class,
                "roundtrip -p transport=tcp-nio -f 1 -v NORMAL -jvmArgsAppend -Dtoken=MADEUP -rf json -rff " + result
                        + SHORT_FORKS,
                0);

        assertThat(output + storedText()).doesNotContain(MARK).contains("-Dtoken=<value>");
        assertThat(RunReader.read(result).rows()).hasSize(1);
    }

    @Test
    void shouldNotWriteASecretForSlurm() {
        assertThat(DryRun.of(home, (ROUND_TRIP + "--slurm 2 --jvm-args=-Dtoken=MADEUP").split(" "))
                        .error())
                .contains("-Dtoken=")
                .doesNotContain(MARK);
    }

    private String run(String arguments, int status) throws Exception {
        return run(FizeauCommand.class, arguments, status);
    }

    /** Returns the output without the echo of the variables, which the command's own JVM prints before it runs any code. */
    private String run(Class<?> main, String arguments, int status) throws Exception {
        Path argumentFile = Files.writeString(inputs.resolve("arguments"), "# it's\n-Dfrom.file=\"MADEUP\\tMADEUP\"");
        Map<String, String> variables = Map.of(
                "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -Dhttps.proxyPassword=MADEUP-proxy -Xss2m",
                "JDK_JAVA_OPTIONS", "-Dany='MADEUP MADEUP' '@" + argumentFile + "'",
                "_JAVA_OPTIONS", "-Dother=MADEUP \"-XX:OnError=echo MADEUP\"");
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                command -> {
                    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command));
                    builder.command().set(command.indexOf(FizeauCommand.class.getName()), main.getName());
                    builder.environment().putAll(variables);
                    return builder;
                },
                arguments.split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(status);
            return fizeau.out() + fizeau.err();
        }
    }

    private String storedText() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(home.resolve("results"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return text.toString();
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.filter(Files::isDirectory).findFirst().orElseThrow();
        }
    }
}
