package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command does what the user asked for, or it is rejected. */
@Tag("ci")
class RequestedSettingsIT {
    private static final String ROUND_TRIP = "run --suites roundtrip --transports tcp-nio ";

    @TempDir
    Path home;

    private DryRun dryRun(String arguments) {
        return DryRun.of(home, (ROUND_TRIP + arguments).split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "-- -r 1s -r 2s, -r is given twice",
        "-- -p sends=each -p sends=batched, separate its values with commas",
        "--jvm-args=-Xmx1g --jvm-args=-Xmx2g, conflict",
        "--jvm-args=-Xmx1g --jvm-args=-XX:MaxHeapSize=2g, conflict",
        "--jvm-args=-Xmn2g, ignores -Xmn2g",
        "--jvm-args=-Xmx1g -- -jvmArgsAppend -Xmx2g, conflict",
        "--jvm-args=-XX:+UseCompressedOops --jvm-args=-Xmx40g, ignores -XX:+UseCompressedOops"
    })
    void shouldRejectAnOptionThatWouldBeLost(String arguments, String reason) {
        assertThat(dryRun(arguments).error()).contains(reason);
    }

    @Test
    void shouldApplyEveryRepetitionOfAJvmOption() {
        assertThat(dryRun("-- -jvmArgsAppend -XX:+UseParallelGC -jvmArgsAppend -Xmx1g")
                        .plan())
                .contains("-XX:+UseParallelGC", "-Xmx1g");
    }

    @Test
    void shouldSplitJvmOptionsAsAShellDoes() throws IOException {
        Path file = Files.writeString(
                home.resolve("e.yaml"), "jvmArgs: --add-opens java.base/java.nio=ALL-UNNAMED -Dname='a b'");

        assertThat(dryRun(file.toString()).plan()).contains("java.base/java.nio=ALL-UNNAMED", "'-Dname=a b'");
    }

    @Test
    void shouldRejectAHeapThatTheEnvironmentOverrides() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                command -> {
                    ProcessBuilder builder = new ProcessBuilder(command);
                    builder.environment().put("_JAVA_OPTIONS", "-Xmx1g");
                    return builder;
                },
                (ROUND_TRIP + "--dry-run --jvm-args=-XX:MaxHeapSize=2g").split(" "))) {
            assertThat(fizeau.exitStatus()).isEqualTo(ExitStatus.BAD_INPUT);
            assertThat(fizeau.err()).contains("_JAVA_OPTIONS='-Xmx1g' overrides MaxHeapSize");
        }
    }

    @Test
    void shouldNeverCompareAPluginWithItselfUnnoticed() throws IOException {
        String plugin = PluginJar.of(home, PluginJar.Plugged.class).toString();
        String copy = PluginJar.of(Files.createDirectory(home.resolve("copy")), PluginJar.Plugged.class)
                .toString();
        String older = PluginJar.of(home, PluginJar.Older.class).toString();

        assertThat(against(plugin, "main").error()).contains("Plugged.jar is not in a git working tree");
        assertThat(against(plugin, copy).plan()).contains("A/A test");
        assertThat(against(plugin, older).plan()).doesNotContain("A/A test");
    }

    private DryRun against(String plugin, String baseline) {
        return DryRun.of(home, "run", "--suites", "roundtrip", "--plugin", plugin, "--against", baseline);
    }

    @ParameterizedTest
    @CsvSource({"tcp-channel, TcpChannelTransport", "acceptor, AcceptorTransport"})
    void shouldGiveAGeneratedTransportAClassOfItsOwn(String name, String type)
            throws IOException, InterruptedException {
        Path project = home.resolve("project");
        try (FizeauProcess fizeau = FizeauProcess.start(home, "new", "transport", name, project.toString())) {
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isZero();
        }

        assertThat(project.resolve("src/main/java/example/" + type + ".java"))
                .content()
                .contains("class " + type + " implements SimpleTransport", "class TcpChannel extends");
    }
}
