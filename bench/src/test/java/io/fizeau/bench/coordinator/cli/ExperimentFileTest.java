package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ExperimentFileTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "rounds: 2;suite: [roundtrip] | :2: unknown key 'suite'. Did you mean 'suites'?",
                "jvm-args: -Xmx1g | :1: unknown key 'jvm-args'. Did you mean 'jvmArgs'?",
                "out: here | :1: unknown key 'out'. Give it on the command line",
                "variants:;  a: {};  b: {jvmArg: -Xmx1g} | :3: unknown key 'jvmArg'. Did you mean 'jvmArgs'?",
                "rounds: 2;rounds: 3 | :2: duplicate key 'rounds'",
                "seed: 1;rounds: many | :2: rounds takes whole numbers",
                "profile: swift | :1: profile takes one of [overview, quick, standard, thorough]",
                "strict: perhaps | :1: strict takes one of [true, false]",
                "baseline: | :1: baseline has no value",
                "label: [a, b] | :1: label takes a plain value",
                "variants: [a, b] | :1: expected 'NAME: {...}'",
                "seed: 1;suites: [roundtrip | :3: invalid YAML",
                "seed: 1;suites: [rountrip] | :2: --suites 'rountrip' is not known",
                "suites: codecs;sizes: 64 | :2: --sizes does not apply",
                "variants:;  a: {transport: tcp-nio};  b:;    transport: nope | :4: unknown transport 'nope'",
                "variants:;  a: {transport: tcp-nio};  b: {} | :3: variant b has no transport",
                "transports: uds;variants:;  a: {};  b:;    jvmArgs: -XX:+Nope | :5: the JVM",
                "jdk: 25 | :1: unknown key 'jdk'. Did you mean 'java'?",
                "jvmArgs: -Xmx1g;variants:;  a: {jvmArgs: -Xmx2g} | :1: -Xmx1g has no effect",
                "suites: consensus;variants:;  a: {transport: tcp-nio};  b: {transport: tcp-nio+raft} | :1: suite consensus adds its layers",
                "variants:;  a: {java: 3} | :2: no JDK 3 was found",
                "variants:;  a: {};  b: {};baseline: c | :4: --baseline c is not measured in this run: select one of a, b",
            })
    void shouldNameTheLineOfAnError(String lines, String expected) throws IOException {
        assertThat(DryRun.of(home, "run", write(lines.replace(';', '\n') + '\n'))
                        .error())
                .contains("e.yaml" + expected);
    }

    @Test
    void shouldPlanLikeTheCommandLineWhichOverridesIt() throws IOException {
        String file = write("""
                suites: [roundtrip, openloop]
                transports: tcp-nio,uds
                sizes: 256
                rounds: 3
                seed: 1
                jmh: -p service=constant:5us -r 1s
                """);

        assertThat(DryRun.of(home, "run", file, "--rounds", "7", "--", "-r", "2s")
                        .plan())
                .isEqualTo(DryRun.of(
                                home,
                                ("run --suites roundtrip,openloop --transports tcp-nio,uds --sizes 256 --rounds 7 --seed 1"
                                                + " -- -p service=constant:5us -r 2s")
                                        .split(" "))
                        .plan());
    }

    @Test
    void shouldReplaceOnlyTheJvmOptionsThatAVariantContradicts() throws IOException {
        String file = write("""
                transports: tcp-nio
                jvmArgs: -XX:+UseParallelGC -Da=1
                variants:
                  shared:
                  own: {jvmArgs: [-XX:+UseG1GC, -Xmx256m]}
                """);

        assertThat(DryRun.of(home, "run", file).plan())
                .containsPattern("JVM shared: \\S+ -Xms512m -Xmx512m -XX:\\+UseParallelGC -Da=1\n")
                .containsPattern("JVM own: \\S+ -Da=1 -XX:\\+UseG1GC -Xmx256m\n");
    }

    static Stream<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../docs/examples"))) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void shouldPlanEachExample(Path example) throws IOException {
        String command = Files.readString(example).contains("./fizeau sweep") ? "sweep" : "run";
        DryRun run =
                DryRun.of(Path.of("..").toAbsolutePath().normalize(), command, example.toString(), "--out=" + home);

        assumeTrue(
                !run.err().matches("(?s).*(no JDK \\d+ was found|no git working tree|no link supports).*"), run.err());
        for (String plugin : List.of("netty", "aeron-cluster")) {
            assumeTrue(
                    Files.exists(Path.of("../transports/plugins", plugin, "target/plugin"))
                            || !run.err().contains("'" + plugin + "'"),
                    "plug-ins are built in the package phase");
        }
        assertThat(run.plan()).containsPattern("\\d+ rows?, .* about ");
    }

    private String write(String yaml) throws IOException {
        return Files.writeString(home.resolve("e.yaml"), yaml).toString();
    }
}
