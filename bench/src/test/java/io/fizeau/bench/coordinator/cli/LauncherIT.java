package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher in a temporary release directory, whose main class prints how it was started. */
@Tag("ci")
class LauncherIT {
    private static final String ANOTHER_USER = "54321";
    private static final String FAKE_MAIN = """
            package io.fizeau.bench.coordinator.cli;

            public class FizeauCommand {
                public static void main(String[] arguments) {
                    System.out.println("home " + System.getProperty("user.home"));
                    System.out.println("caches " + System.getenv("XDG_CACHE_HOME"));
                    System.out.println("tree exists " + new java.io.File(System.getProperty("fizeau.home")).exists());
                    System.out.println(java.lang.management.ManagementFactory.getRuntimeMXBean().getInputArguments());
                }
            }
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void makeTree() throws IOException, InterruptedException {
        Path tree = Files.createDirectories(directory.resolve("tree"));
        Files.copy(Path.of("..", "fizeau").toAbsolutePath(), tree.resolve("fizeau"));
        Files.copy(
                Path.of("..", "config", "jvm-options"),
                Files.createDirectory(tree.resolve("config")).resolve("jvm-options"));
        Path source = Files.writeString(directory.resolve("FizeauCommand.java"), FAKE_MAIN);
        String classes = directory.resolve("classes").toString();
        Path jar = Files.createDirectory(tree.resolve("lib")).resolve("benchmarks.jar");
        runTool("javac", "-proc:none", "-d", classes, source.toString());
        runTool("jar", "--create", "--file", jar.toString(), "-C", classes, ".");
        Files.copy(jar, jar.resolveSibling("results.jar"));
        // Make the tree accessible to another user.
        sh(Map.of(), "chmod -R a+rX . && chmod a+x tree/fizeau");
    }

    private static void runTool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void shouldFindDuckDbWithTheRealJars() throws IOException, InterruptedException {
        ShellResult result = sh(Map.of("SOURCES", Path.of("..").toAbsolutePath().toString()), """
                ln -sf "$SOURCES/bench/target/benchmarks.jar" "$SOURCES/results/target/results.jar" tree/lib &&
                tree/fizeau export "$SOURCES/results/src/test/runs/before.zip" &&
                tree/fizeau query --format csv 'select count(*) as n from runs'
                """);

        assertThat(result.out()).as(result.err()).endsWith("n\r\n1\r\n");
    }

    @Test
    void shouldRunInAPathWithAnAccentWhateverTheLocale() throws IOException, InterruptedException {
        assumeTrue(
                sh(Map.of("LC_ALL", "C.UTF-8"), "locale charmap").out().contains("UTF-8"),
                "this system has no locale C.UTF-8");

        ShellResult result =
                sh(Map.of("LC_ALL", "C"), "tree=$(printf 'f\\303\\251') && mv tree $tree && $tree/fizeau show");

        assertThat(result.out()).contains("tree exists true");
        assertThat(result.status()).as(result.err()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"tree/fizeau, tree/fizeau", "PATH=$PWD/tree:$PATH fizeau, fizeau", "cd tree && sh fizeau, ./fizeau"})
    void shouldPrintACommandAsItWasInvoked(String invocation, String printed) throws IOException, InterruptedException {
        ShellResult result =
                sh(Map.of("SOURCES", Path.of("..").toAbsolutePath().toString()), """
                ln -sf "$SOURCES/bench/target/benchmarks.jar" tree/lib &&
                tee 'a run.zip' <"$SOURCES/results/src/test/runs/before.zip" >'tree/a run.zip' &&
                %s show 'a run'
                """.formatted(invocation));

        assertThat(result.out()).as(result.err()).endsWith("details   " + printed + " show 'a run' --full\n");
    }

    @Test
    void shouldRebuildOnlyAfterASourceFileIsDeleted() throws IOException, InterruptedException {
        ShellResult result = sh(Map.of(), """
                cd tree && mkdir -p core/src/main bench/target results/target &&
                mv lib/benchmarks.jar bench/target && mv lib/results.jar results/target && rmdir lib &&
                printf '#!/bin/sh\\necho built >>events\\n' >mvnw &&
                mkdir bin && echo false >bin/mvn && chmod +x bin/mvn && PATH=$PWD/bin:$PATH &&
                touch -t 202001010000 pom.xml core/src/main/A.java core/src/main &&
                touch -t 202101010000 bench/target/benchmarks.jar &&
                ./fizeau list && echo deleting >>events && rm core/src/main/A.java && ./fizeau list && ./fizeau list
                """);

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(directory.resolve("tree/events")).hasContent("deleting\nbuilt");
    }

    @ParameterizedTest
    @CsvSource({"3.10.3, installed, 0", "3.9.11, wrapper, 2"})
    void shouldPreferAnInstalledMavenToAWrapperThatCannotDownload(String version, String builder, int status)
            throws IOException, InterruptedException {
        ShellResult result = sh(Map.of("VERSION", version), """
                cd tree && mv lib built && mkdir -p bin bench/target results/target &&
                echo 'echo wrapper >events; echo "wget: Failed to fetch"; exit 1' >mvnw &&
                cat >bin/mvn <<'END' && chmod +x bin/mvn && PATH=$PWD/bin:$PATH ./fizeau list
                #!/bin/sh
                [ "$1" = --version ] && exec echo "Apache Maven $VERSION"
                echo installed >events && cp built/benchmarks.jar bench/target && cp built/results.jar results/target
                END
                """);

        assertThat(directory.resolve("tree/events")).hasContent(builder);
        assertThat(result.status()).as(result.err()).isEqualTo(status);
        assertThat(result.err().contains("MVNW_REPOURL")).isEqualTo(status != 0);
    }

    @Test
    void shouldPassAWrapperOnToTheForks() throws IOException, InterruptedException {
        ShellResult wrapped = sh(Map.of(), """
                printf '#!/bin/sh\\nexec "%s/bin/java" "$@"\\n' "$FIZEAU_JAVA" >wrapper && chmod +x wrapper &&
                FIZEAU_JAVA=$PWD/wrapper tree/fizeau show
                """);

        assertThat(wrapped.out()).as(wrapped.err()).containsPattern("-Dfizeau.defaultJava=[^,]*/wrapper");
        assertThat(sh(Map.of(), "tree/fizeau show").out())
                .contains("-Dfizeau.home")
                .doesNotContain("defaultJava");
    }

    @Test
    void shouldReportWhyJavaDoesNotStart() throws IOException, InterruptedException {
        ShellResult result = sh(Map.of("JAVA_TOOL_OPTIONS", "-Dnothing=1"), "ulimit -v 1000000 && tree/fizeau show");

        assertThat(result.err())
                .contains("does not start: ", "ulimit -v is 1000000 KiB")
                .doesNotContain("was found", "Picked up");
        assertThat(result.status()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "doctor", "check"})
    void shouldSetNoTuningFlagsForACommandThatMeasures(String command) throws IOException, InterruptedException {
        ShellResult result = sh(Map.of(), "tree/fizeau " + command);

        assertThat(result.out()).as(result.err()).contains("--add-opens").doesNotContain(" -X");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep"})
    void shouldKeepTheArchiveOfAReleaseOutOfTheCurrentDirectory(String command)
            throws IOException, InterruptedException {
        assertThat(sh(Map.of("XDG_CACHE_HOME", "/cache"), "tree/fizeau " + command)
                        .out())
                .contains("-XX:TieredStopAtLevel=1", "-Dfizeau.cds=/cache/fizeau/")
                .doesNotContain("SharedArchiveFile");
    }

    @Test
    void shouldTuneAReadingCommandForStartUp() throws IOException, InterruptedException {
        assertThat(sh(Map.of(), "tree/fizeau show").out()).contains("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    }

    @Test
    void shouldRespectCollectorFromJavaToolOptions() throws IOException, InterruptedException {
        ShellResult result = sh(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC"), "tree/fizeau show");

        assertThat(result.status()).as(result.out() + result.err()).isZero();
    }

    @Test
    void shouldUseHomeForCachesOfUnknownUser() throws IOException, InterruptedException {
        String user = "setpriv --reuid=" + ANOTHER_USER + " --regid=" + ANOTHER_USER + " --clear-groups ";
        assumeTrue(sh(Map.of(), user + "true").status() == 0, "needs root and setpriv, to become another user");
        assumeTrue(sh(Map.of(), "id -un " + ANOTHER_USER).status() != 0, "there is a user " + ANOTHER_USER);
        Path home = Files.createDirectory(directory.resolve("home"));
        sh(Map.of(), "chmod 777 home");

        ShellResult result = sh(Map.of("HOME", home.toString()), user + "tree/fizeau show");

        assertThat(result.out()).as(result.err()).contains("home " + home + "\n", "caches " + home + "/.cache\n");
    }

    private ShellResult sh(Map<String, String> environment, String script) throws IOException, InterruptedException {
        Path out = Files.createTempFile("launcher", ".out");
        Path err = Files.createTempFile("launcher", ".err");
        try {
            ProcessBuilder builder = new ProcessBuilder(List.of("sh", "-c", script))
                    .directory(directory.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().keySet().removeAll(List.of("LC_ALL", "XDG_CACHE_HOME", "JAVA_TOOL_OPTIONS"));
            builder.environment().put("FIZEAU_JAVA", System.getProperty("java.home"));
            builder.environment().putAll(environment);
            int status = builder.start().waitFor();
            return new ShellResult(status, text(out), text(err));
        } finally {
            Files.delete(out);
            Files.delete(err);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** The exit status and output of a command. */
    private record ShellResult(int status, String out, String err) {}
}
