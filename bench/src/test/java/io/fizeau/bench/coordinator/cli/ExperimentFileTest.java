package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.YamlFile;
import io.fizeau.bench.coordinator.plan.Planner;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.runner.SuiteSource;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.coordinator.source.RunContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class ExperimentFileTest {
    private static final String PER_SUITE = """
            suites: [roundtrip, throughput]
            transports: tcp-nio
            rounds: 3
            warmup: 2s
            jmh: -r 7s
            seed: 1
            perSuite:
              throughput: {transports: uds, sizes: 64, rounds: 2, warmup: 4s, jmh: -r 8s}
            """;

    /** The examples that emulate a link. */
    private static final Set<String> LINK_EXAMPLES = Set.of(
            "commit-under-loss",
            "changing-link",
            "competing-flow",
            "compression",
            "congestion-control",
            "loss-recovery",
            "losses-and-delays",
            "lossy-subscriber",
            "order",
            "packet-loss",
            "partitions",
            "slow-subscriber",
            "tail-under-loss");

    /** Maps an example to the bundled plug-in that it needs. */
    private static final Map<String, String> PLUGIN_BY_EXAMPLE = Map.ofEntries(
            Map.entry("g1-or-zgc", "netty"),
            Map.entry("local-transports", "netty"),
            Map.entry("nginx", "netty"),
            Map.entry("order", "netty"),
            Map.entry("changing-link", "netty"),
            Map.entry("competing-flow", "netty"),
            Map.entry("loss-recovery", "netty"),
            Map.entry("io-uring-or-epoll", "netty"),
            Map.entry("netty-grpc-or-aeron", "netty"),
            Map.entry("netty-or-aeron-mtu", "netty"),
            Map.entry("leader-crash", "aeron-cluster"),
            Map.entry("partitions", "aeron-cluster"),
            Map.entry("tail-under-loss", "netty"));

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
                "transports: [netty?tls=true, aeron-udp] | :1: invalid YAML: expected ',' or ']', but got ?; in brackets, YAML needs quotes around a spec",
                "rounds: 2;rounds: 3 | :2: duplicate key 'rounds'",
                "seed: 1;rounds: many | :2: --rounds many is not allowed: it takes whole numbers",
                "preset: swift | :1: --preset ",
                "warmup: 1 | :1: warmup 1 is not allowed: it takes a time",
                "warmup: 1s;jmh: -w 2s | :1: warmup cannot be combined with JMH's -w",
                "suites: roundtrip;perSuite:;  throughput: {rounds: 2} | :3: the settings for throughput have no effect",
                "perSuite:;  roundtrip:;    rounds: 2;    rates: 1k | :4: --rates does not apply to the selected suites (roundtrip)",
                "perSuite:;  roundtrip:;    rounds: 0 | :3: --rounds 0 is not allowed: it takes whole numbers from 1",
                "perSuite:;  roundtrip: {seed: 1} | :2: unknown key 'seed'",
                "perSuite:;  roundtrip: {jmh: -jvmArgs -Xint} | :2: JMH's -jvm options apply to the whole run",
                "perSuite:;  roundtrip: {jmh: -p sends=each} | :2: -p sends does not apply",
                "transports: uds;perSuite:;  openloop: {transports: 'udp,tcp-noi'} | :3: unknown transport 'tcp-noi'",
                "suites: [roundtrip, security];transports: udp;perSuite:;  security: {transports: 'tls-nio,udp'} | :4: udp cannot be measured",
                "hosts: localhost,b;perSuite:;  openloop: {impair: loss=1%} | :3: --impair cannot be combined with --hosts",
                "precision: 1%;perSuite:;  openloop: {rounds: 5} | :1: --precision cannot be combined with --rounds",
                "perSuite:;  openloop:;    perLink: {rope: {}} | :3: unknown key 'rope'",
                "strict: perhaps | :1: --strict perhaps is not allowed: it takes true or false",
                "baseline: | :1: baseline has no value",
                "label: [a, b] | :1: label takes a plain value",
                "variants: [a, b] | :1: expected 'NAME: {...}'",
                "seed: 1;suites: [roundtrip | :3: invalid YAML",
                "seed: 1;suites: [rountrip] | :2: --suites 'rountrip' is not known",
                "suites: roundtrip;rates: 1k | :2: --rates does not apply",
                "variants:;  a: {transport: tcp-nio};  b:;    transport: nope | :4: unknown transport 'nope'",
                "variants:;  a: {transport: tcp-nio};  b: {} | :3: variant b has no transport",
                "transports: uds;variants:;  a: {};  b:;    jvmArgs: -XX:+Nope | :5: the JVM",
                "variants:;  a: &a {jvmArg: -Xint};  b: {<<: *a} | :2: unknown key 'jvmArg'",
                "variants:;  a: &a {};  b:;    <<: *a;    java: 3;    java: 4 | :6: duplicate key 'java'",
                "variants:;  a: {<<: base} | :2: the merge key takes an alias",
                "variants:;  a: &a {<<: *a} | :2: an alias cannot be inside",
                "jdk: 25 | :1: unknown key 'jdk'. Did you mean 'java'?",
                "jvmArgs: -Xmx1g;variants:;  a: {jvmArgs: -Xmx2g} | :1: -Xmx1g has no effect",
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
    void shouldPreferTheCommandLineThenASuitesSettingsThenTheFileThenThePreset() throws IOException {
        String file = write(PER_SUITE);

        assertThat(DryRun.of(home, "run", file).plan())
                .contains(
                        "2 rows, 3 rounds (throughput: 2), 5 forks",
                        "Each fork of roundtrip: 4 x 500 ms warm-up plus up to 20 s adaptive, 1 x 7 s",
                        "Each fork of throughput: 4 x 1 s warm-up plus up to 40 s adaptive, 1 x 8 s",
                        "tcp-nio roundtrip 32 B\n",
                        "uds throughput 64 B sends=batched\n");
        assertThat(DryRun.of(
                                home,
                                "run",
                                file,
                                "--transports=aeron-ipc",
                                "--sizes=99",
                                "--rounds=9",
                                "--",
                                "-r",
                                "6s",
                                "-w",
                                "1s")
                        .plan())
                .contains(
                        "2 rows, 9 rounds, 18 forks",
                        "Each fork of throughput: 1 x 1 s warm-up, 1 x 6 s",
                        "aeron-ipc throughput 99 B sends=batched\n");
        assertThat(DryRun.of(home, "run", file, "--suites=roundtrip").plan()).contains("1 row, 3 rounds");
        assertThat(DryRun.of(home, "run", file, "--", "-wi", "3").plan()).contains("Each fork of throughput: 3 x 4 s");
    }

    @Test
    void shouldIgnoreTheRoundsOfASuiteThatTheCommandLineExcludes() throws IOException {
        String file = write("suites: [roundtrip, throughput]\nperSuite: {throughput: {rounds: 8}}\n");

        assertThat(DryRun.of(home, "run", file, "--suites=roundtrip", "--against=self")
                        .plan())
                .contains("more rounds until a verdict");
    }

    @Test
    void shouldApplyTheSettingsOfOnlyTheEmulatorThatRuns() throws IOException {
        HostRequirements.assumeTun();
        String file = write(
                "suites: roundtrip\nimpair: delay=1ms\nperSuite: {roundtrip: {perLink: {nft: {impair: loss=1%}}}}\n");

        assertThat(DryRun.of(home, "run", file).plan())
                .contains("Link emulator: tun", "delay=1ms")
                .doesNotContain("loss=1%");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--sizes=99 -- -r 6s", "--suites=roundtrip -- -w 1s", "--preset=PRESET"})
    void shouldPlanTheSameFromTheStoredExperiment(String options) throws IOException {
        Path preset = Files.writeString(home.resolve("p.yaml"), """
                sizes: [48, 200/4KiB]
                timeLimit: 2m
                perSuite:
                  throughput: {jmh: -p sends=each}
                """);
        List<String> words =
                List.of(("run " + write(PER_SUITE) + ' ' + options.replace("PRESET", preset.toString())).split(" "));
        CommandSpec command = ExperimentCommand.run(LaunchSettings.fromSystem());
        new CommandLine(command).parseArgs(words.stream().skip(1).toArray(String[]::new));
        Experiment overrides = KeyOptions.read(
                        command, ExperimentKeys.ofCommand(ExperimentKind.SUITES), Experiment.ofSuites())
                .withJmh(words.stream()
                        .dropWhile(word -> !word.equals("--"))
                        .skip(1)
                        .toList());
        Experiment experiment = ExperimentYaml.read(YamlFile.of(Path.of(words.get(1))), Experiment.ofSuites(), Set.of())
                .overriddenBy(overrides);
        SuiteSource source = new SuiteSource(
                experiment,
                Plans.HOST,
                new RunContext(LaunchSettings.fromSystem(), home, false, false, DispatchSettings.NONE));
        String stored = ExperimentYaml.write(
                source.repeatable(Planner.plan(source.experiment(), source.catalog(), Plans.HOST)));
        String plan = DryRun.of(home, words).plan();
        Files.delete(preset);

        assertThat(DryRun.of(home, "run", write(stored)).plan()).isEqualTo(plan);
    }

    @Test
    void shouldNotReadAKeyThatTheCommandLineOverridesOrUnsets() throws IOException {
        String file = write("preset: gone.yaml\nprecision: 1%\nsuites: roundtrip\n");

        assertThat(DryRun.of(home, "run", file, "--preset=quick", "--precision", "", "--rounds=2")
                        .plan())
                .contains("Preset quick: 3 rows, 2 rounds");
    }

    @Test
    void shouldIgnoreTheTransportsOfAnEmulatorThatDoesNotRun() throws IOException {
        String file = write(
                "suites: roundtrip\nhosts: localhost,b\nperSuite: {roundtrip: {perLink: {nft: {transports: udp}}}}\n");

        assertThat(DryRun.of(home, "run", file, "--plugin=" + PluginJar.ofLayer(home, RareFaultLayer.class))
                        .plan())
                .contains("tcp-nio+rare");
    }

    @Test
    void shouldResolveAnchorsAndMergeKeys() throws IOException {
        String merged = DryRun.of(home, "run", write("""
                <<: {seed: 1, transports: udp}
                transports: tcp-nio
                perSuite:
                  roundtrip: &short {sizes: &sizes [64, 96], rounds: 2}
                  openloop: &long {rounds: 5, <<: *short}
                  throughput: {<<: [*long, *short], sizes: *sizes}
                variants:
                  <<: {first: &small {jvmArgs: -Xmx256m}}
                  second: {<<: *small}
                """)).plan();

        assertThat(merged).isEqualTo(DryRun.of(home, "run", write("""
                seed: 1
                transports: tcp-nio
                perSuite:
                  roundtrip: {sizes: [64, 96], rounds: 2}
                  openloop: {sizes: [64, 96], rounds: 5}
                  throughput: {sizes: [64, 96], rounds: 5}
                variants:
                  first: {jvmArgs: -Xmx256m}
                  second: {jvmArgs: -Xmx256m}
                """)).plan());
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
            return files.filter(Files::isRegularFile).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void shouldPlanEachExample(Path example) throws IOException {
        String name = example.getFileName().toString().replace(".yaml", "");
        assumeTrue(!LINK_EXAMPLES.contains(name) || HostRequirements.hasTun(), "needs the link emulator tun");
        assumeTrue(
                !PLUGIN_BY_EXAMPLE.containsKey(name)
                        || Files.exists(Path.of("../transports/plugins", PLUGIN_BY_EXAMPLE.get(name), "target/plugin")),
                "plug-ins are built in the package phase");
        assumeTrue(!name.equals("io-uring-or-epoll") || HostRequirements.hasIoUring(), "needs io_uring");
        assumeTrue(!name.equals("old-or-new") || Files.exists(Path.of("../.git")), "needs a git checkout");
        assumeTrue(!name.equals("jdk-17-or-25") || (hasJdk("17") && hasJdk("25")), "needs JDK 17 and 25");
        String command = name.equals("max-rate") ? "sweep" : "run";

        assertThat(DryRun.of(Path.of("..").toAbsolutePath().normalize(), command, example.toString(), "--out=" + home)
                        .plan())
                .containsPattern("\\d+ rows?(,| in) .* about ");
    }

    private static boolean hasJdk(String version) throws IOException {
        for (File jdk : Objects.requireNonNullElse(new File("/usr/lib/jvm").listFiles(), new File[0])) {
            Path release = jdk.toPath().resolve("release");
            if (Files.exists(release) && Files.readString(release).contains("JAVA_VERSION=\"" + version)) {
                return true;
            }
        }
        return false;
    }

    private String write(String yaml) throws IOException {
        return Files.writeString(home.resolve("e.yaml"), yaml).toString();
    }

    @Test
    void shouldLetTheArrivalsOfTheCommandLineOverrideThoseOfASuite() throws IOException {
        Path file = Files.writeString(
                home.resolve("e.yaml"), "{suites: openloop, perSuite: {openloop: {jmh: -p arrivals=poisson}}}");

        assertThat(DryRun.of(home, "run", file.toString(), "--arrivals", "burst:20")
                        .plan())
                .contains("burst:20")
                .doesNotContain("poisson");
    }

    @ParameterizedTest
    @CsvSource({"p50=1ms, false", "p99.9=1ms, true"})
    void shouldNotSliceIfThatCouldRaiseTheLimitedPercentile(String slo, boolean isUnsliced) {
        String plan =
                DryRun.of(home, "run", "--suites", "roundtrip", "--slo", slo).plan();

        assertThat(plan.contains("for the tail percentile")).isEqualTo(isUnsliced);
    }
}
