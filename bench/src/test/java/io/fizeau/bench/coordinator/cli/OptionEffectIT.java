package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.OptionGroup;
import io.fizeau.bench.coordinator.run.Pipeline;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suite;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.cli.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For every suite and option, the plan changes or validation rejects the combination. Every option is accepted where the
 * docs say that it applies.
 */
public class OptionEffectIT {
    /** A value of each key that differs from its default. */
    public static final Map<String, String> VALUES = Map.ofEntries(
            Map.entry("transports", "arq-selective?windowDatagrams=7"),
            Map.entry("sizes", "77"),
            Map.entry("url", "http://127.0.0.1:1/items"),
            Map.entry("header", "Accept: text/plain"),
            Map.entry("method", "PUT"),
            Map.entry("body", "SAMPLES"),
            Map.entry("connections", "7"),
            Map.entry("service", "sleep:7ms"),
            Map.entry("workers", "7"),
            Map.entry("needs", "ordered"),
            Map.entry("http2", "true"),
            Map.entry("streams", "7"),
            Map.entry("expectStatus", "404"),
            Map.entry("expectBody", "ok"),
            Map.entry("requestTimeout", "7s"),
            Map.entry("caFile", "SAMPLES"),
            Map.entry("command", "other {config}"),
            Map.entry("config", "SAMPLES"),
            Map.entry("replay", "TRACE"),
            Map.entry("speed", "3"),
            Map.entry("payload", "SAMPLES"),
            Map.entry("rates", "333"),
            Map.entry("impair", "delay=7ms"),
            Map.entry("link", "udp-proxy"),
            Map.entry("pcap", "true"),
            Map.entry("against", "self"),
            Map.entry("plugin", "PLUGIN"),
            Map.entry("java", "JDK"),
            Map.entry("jvmArgs", "-XX:+UseG1GC"),
            Map.entry("server", "thread"),
            Map.entry("serverManifest", "MANIFEST"),
            Map.entry("hosts", "localhost,box2"),
            Map.entry("via", "srun"),
            Map.entry("ports", "9000-9099"),
            Map.entry("path", "delay=7ms:rate=70mbit"),
            Map.entry("slurm", "3"),
            Map.entry("nodes", "5"),
            Map.entry("sbatch", "--partition=net"),
            Map.entry("seed", "77"),
            Map.entry("skipTck", "true"),
            Map.entry("label", "mine"),
            Map.entry("redact", "true"),
            Map.entry("suites", "openloop,throughput"),
            Map.entry("baseline", "tcp-nio"),
            Map.entry("preset", "standard"),
            Map.entry("rounds", "9"),
            Map.entry("duration", "77s"),
            Map.entry("timeLimit", "7m"),
            Map.entry("noSlices", "true"),
            Map.entry("failOnRegression", "true"),
            Map.entry("spread", "true"),
            Map.entry("buildCommand", "make"),
            Map.entry("adaptive", "true"),
            Map.entry("affected", "true"),
            Map.entry("metric", "p99.9"),
            Map.entry("threshold", "7%"),
            Map.entry("strict", "true"),
            Map.entry("flamegraph", "true"),
            Map.entry("why", "true"),
            Map.entry("slo", "p99=1ms"),
            Map.entry("from", "3k"),
            Map.entry("arrivals", "poisson"),
            Map.entry("precision", "9%"),
            Map.entry("time", "3s"));

    /** The options that every suite accepts. */
    private static final Set<String> UNIVERSAL = Set.of(
            "against",
            "java",
            "jvmArgs",
            "seed",
            "skipTck",
            "label",
            "redact",
            "suites",
            "preset",
            "rounds",
            "noSlices",
            "strict");

    /** The suites that reject an option, as docs/experiments.md lists them. All other suites accept it. */
    private static final Map<String, Set<String>> REJECTING_SUITES = Map.of(
            "server",
            Set.of("recovery", "competing", "consensus", "failover", "blackout", "balancing", "caching", "compression"),
            "impair",
            Set.of("competing", "balancing", "caching", "compression"), // competing needs a rate
            "hosts",
            Set.of("recovery", "competing", "blackout", "compression"));

    /** The other options without which an option is rejected. */
    public static final Map<String, Map<String, String>> PREREQUISITES = Map.ofEntries(
            Map.entry("ports", Map.of("hosts", "box1,box2")),
            Map.entry("path", Map.of("hosts", "box1,box2")),
            Map.entry("speed", Map.of("replay", "TRACE")),
            Map.entry("payload", Map.of("sizes", "77")),
            Map.entry("link", Map.of("impair", "delay=7ms", "transports", "udp")),
            Map.entry("pcap", Map.of("impair", "delay=7ms")),
            Map.entry("serverManifest", Map.of("server", "127.0.0.1:4000", "transports", "tcp-nio")),
            Map.entry("via", Map.of("hosts", "box1,box2")),
            Map.entry("nodes", Map.of("slurm", "3")),
            Map.entry("sbatch", Map.of("slurm", "3")),
            Map.entry("timeLimit", Map.of("against", "self")),
            Map.entry("spread", Map.of("replay", "TRACE")));

    /** Options that must show in every row, because the whole run is labelled with them. */
    private static final Map<String, String> IN_EVERY_ROW =
            Map.of("impair", "delay=7ms", "against", "[", "replay", "trace ", "payload", "samples ");

    /** Options that must show in at least one row. */
    private static final Map<String, String> IN_SOME_ROW =
            Map.of("transports", "windowDatagrams=7", "sizes", "77 B", "rates", "333/s", "plugin", "plugged");

    public static final Set<String> SERVER_KEYS = Set.of(
            "url",
            "header",
            "method",
            "body",
            "connections",
            "http2",
            "streams",
            "expectStatus",
            "expectBody",
            "requestTimeout",
            "caFile",
            "command",
            "config");

    @TempDir
    Path home;

    static Stream<Arguments> commands() {
        return Stream.concat(
                BuiltInSuites.all().stream().map(Suite::label).distinct().map(label -> Arguments.of("run", label)),
                Stream.of(Arguments.of("sweep", "openloop")));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldChangeThePlanOrRejectTheOption(String command, String suite) throws IOException {
        boolean hasTun = HostRequirements.hasTun();
        assumeTrue(
                hasTun
                        || BuiltInSuites.all().stream()
                                .noneMatch(each -> each.label().equals(suite)
                                        && each.linkUse().isRequired()),
                "needs the link emulator tun");
        Map<String, ExperimentKey<?>> keys = keys(command);
        assertThat(VALUES.keySet()).as("add a sample value for the new option").containsAll(keys.keySet());
        Map<String, String> base = Map.of("seed", "1", "suites", suite);
        String without = plan(command, base, keys).plan();

        for (String key : keys.keySet()) {
            if (!appliesTo(command, key)) {
                continue;
            }
            Map<String, String> options = new HashMap<>(base);
            options.put(key, VALUES.get(key));
            DryRun with = plan(command, options, keys);
            if (UNIVERSAL.contains(key) || (REJECTING_SUITES.containsKey(key) && (hasTun || !key.equals("impair")))) {
                assertThat(with.status() != 0)
                        .as("is " + key + " rejected? " + with.err())
                        .isEqualTo(REJECTING_SUITES.getOrDefault(key, Set.of()).contains(suite));
            }
            if (with.status() == 0) {
                assertEffect(key, with.plan(), without);
            } else {
                assertThat(with.error()).as(key).doesNotContain("internal error", "Unknown option");
            }
        }
    }

    static Stream<Arguments> options() {
        return Stream.of("run", "sweep")
                .flatMap(command -> keys(command).keySet().stream()
                        .filter(key -> appliesTo(command, key))
                        .map(key -> Arguments.of(command, key)))
                // A sweep scales a trace to its own rates.
                .filter(arguments -> !List.of(arguments.get()).equals(List.of("sweep", "speed")))
                .filter(arguments -> !List.of("buildCommand", "adaptive", "affected")
                        .contains((String) arguments.get()[1])); // need a jar
    }

    @ParameterizedTest
    @MethodSource("options")
    void shouldAcceptEveryOptionInTheOpenLoop(String command, String key) throws IOException {
        Map<String, ExperimentKey<?>> keys = keys(command);
        Map<String, String> options = new HashMap<>(Map.of("seed", "1", "suites", "openloop"));
        options.putAll(PREREQUISITES.getOrDefault(key, Map.of()));
        if (SERVER_KEYS.contains(key)) {
            Files.createSymbolicLink(
                    home.resolve("transports"), Path.of("../transports").toAbsolutePath()); // the bundled plug-ins
            if (!key.equals("url")) {
                options.putAll(Map.of(
                        "url",
                        "https://{host}:{port}/",
                        "command",
                        "server {config}",
                        "config",
                        "TRACE",
                        "http2",
                        "" + key.equals("streams")));
            }
        }
        if (key.equals("duration") && command.equals("sweep")) {
            options.put("slo", VALUES.get("slo"));
        }
        if (key.equals("impair")) {
            options.put("transports", "udp");
        }
        assumeTrue(!Set.of("link", "pcap").contains(key) || HostRequirements.hasTun(), "needs the link emulator tun");
        String without = dryRun(command, options, keys).plan();
        options.put(key, VALUES.get(key));

        assertEffect(key, dryRun(command, options, keys).plan(), without);
    }

    private static void assertEffect(String key, String plan, String planWithout) {
        assertThat(plan).as(key + " has no effect").isNotEqualTo(planWithout);
        List<String> rows = plan.lines().filter(line -> line.matches("  \\S.*")).toList();
        if (IN_EVERY_ROW.containsKey(key)) {
            assertThat(rows).as(key).isNotEmpty().allMatch(row -> row.contains(IN_EVERY_ROW.get(key)));
        }
        if (IN_SOME_ROW.containsKey(key)) {
            assertThat(rows).as(key).anyMatch(row -> row.contains(IN_SOME_ROW.get(key)));
        }
    }

    private static Map<String, ExperimentKey<?>> keys(String command) {
        Map<String, ExperimentKey<?>> keys = new LinkedHashMap<>();
        for (ExperimentKey<?> key :
                ExperimentKeys.ofCommand(command.equals("run") ? ExperimentKind.SUITES : ExperimentKind.SWEEP)) {
            if (key.group() != OptionGroup.FILE_ONLY) {
                keys.put(key.name(), key);
            }
        }
        return keys;
    }

    /** A sweep has only one suite without the studies. */
    private static boolean appliesTo(String command, String key) {
        return !(command.equals("sweep") && key.equals("suites"));
    }

    private String withFile(String value) throws IOException {
        return withFile(home, value);
    }

    /** Returns a sample value, and creates the file if it stands for one. */
    public static String withFile(Path home, String value) throws IOException {
        return switch (value) {
            case "PLUGIN" -> PluginJar.of(home, PluginJar.Plugged.class).toString();
            case "TRACE" ->
                Files.writeString(home.resolve("trace.csv"), "0,64,64\n0,64,64\n0.001,64,900\n")
                        .toString();
            case "SAMPLES" ->
                Files.writeString(home.resolve("samples"), "x".repeat(100_000)).toString();
            case "JDK" -> Integer.toString(Runtime.version().feature());
            case "MANIFEST" ->
                Files.writeString(home.resolve("server.json"), "{\"schema\": \"fizeau.remote/1\"}")
                        .toString();
            default -> value;
        };
    }

    /** Like {@link #dryRun}, but without the command line, whose model picocli would build for every case. */
    private DryRun plan(String command, Map<String, String> options, Map<String, ExperimentKey<?>> keys)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, 120);
        RunContext context =
                new RunContext(new LaunchSettings(home, terminal, List.of()), home, true, false, DispatchSettings.NONE);
        try {
            Experiment experiment = command.equals("run") ? Experiment.ofSuites() : Experiment.ofSweep();
            for (Map.Entry<String, String> option : options.entrySet()) {
                experiment = experiment.withText(
                        keys.get(option.getKey()),
                        List.of(withFile(option.getValue()).split(",", -1)));
            }
            int status = new Pipeline(context, new PlanPrinter(context)).run(experiment);
            return new DryRun(status, out.toString(StandardCharsets.UTF_8), "");
        } catch (ExperimentException | TransportException e) {
            return new DryRun(ExitStatus.BAD_INPUT, out.toString(StandardCharsets.UTF_8), e.getMessage());
        } finally {
            System.clearProperty(PluginLoader.PROPERTY);
        }
    }

    private DryRun dryRun(String command, Map<String, String> options, Map<String, ExperimentKey<?>> keys)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(command));
        for (Map.Entry<String, String> option : options.entrySet()) {
            arguments.add(keys.get(option.getKey()).option() + '=' + withFile(option.getValue()));
        }
        return DryRun.of(home, arguments);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--suites roundtrip,caching --server thread | --server thread does not apply to suite caching",
                "--suites roundtrip --hosts localhost,b -- -p congestion=reno | -p congestion=reno has no effect",
                "--suites roundtrip --impair loss=1% --transports aeron-udp -- -p rtoMin=5ms | -p rtoMin=5ms has no effect",
                "--hosts localhost,b --server thread | cannot be combined with --hosts",
                "--suites specs --hosts localhost,b | runs on one host",
                "--suites ClockBenchmark.clockCost --transports tcp-nio | --transports does not apply",
                "--transports tcp-nio,aeron-ipc --hosts localhost,b | aeron-ipc cannot be measured",
                "--suites security --transports tcp-nio | overhead of TLS or a layer",
                "--transports tcp-nio,uds --baseline aeron-ipc | select one of tcp-nio, uds",
                "--transports tcp-nio --fail-on-regression | needs something to compare",
                "--against self --rounds 2 --fail-on-regression | needs at least 4 rounds",
                "--transports aeron-udp --jvm-args -Daeron.mtu.length=8192 | as in aeron-udp?mtu=",
                "--against self --suites roundtrip,throughput --metric p99.9 | selects nothing of suite throughput",
                "--against self --suites roundtrip --metric p50,p98 | p98 is not one of p50",
                "--suites throughput -- -opi 1000 | -opi is not supported",
                "--transports tcp-nio -- -ptransport=udp | each with a separate value",
                "--transports tcp-nio --server 127.0.0.1:4000 --jvm-args -Xint | would not reach that server",
                "--suites security --transports tcp-nio+crc32c --server 127.0.0.1:4000 | serves one transport",
                "--slurm 2 --tranports tcp-nio | --transports",
                "--slurm 2 --transports tcp-noi | tcp-noi",
            })
    void shouldNameTheReason(String arguments, String reason) {
        assertThat(DryRun.of(home, ("run " + arguments).split(" ")).error()).contains(reason);
    }

    @Test
    void shouldMeasureOnlyThePluginAgainstItsOtherVersion() throws IOException {
        String plan = DryRun.of(
                        home,
                        "run",
                        "--plugin=" + PluginJar.of(home, PluginJar.Plugged.class),
                        "--against=" + PluginJar.of(home, PluginJar.Older.class))
                .plan();

        assertThat(plan.lines().filter(line -> line.startsWith("  ")))
                .hasSize(4)
                .allMatch(row -> row.matches(".*  plugged \\[(base|candidate)] .*"));
    }

    @Test
    void shouldRejectAProjectWhoseClassesAreOlderThanItsSources() throws IOException {
        Path project = Files.createDirectories(home.resolve("project/target/classes"))
                .getParent()
                .getParent();
        Files.writeString(project.resolve("pom.xml"), "<project/>");
        Path jar = PluginJar.of(project.resolve("target"), PluginJar.Plugged.class);
        Path source = Files.createDirectories(project.resolve("src/main/java")).resolve("Wire.java");
        Files.writeString(source, "");
        Files.setLastModifiedTime(source, FileTime.fromMillis(jar.toFile().lastModified() + 5_000));

        for (Path plugin : List.of(project, jar)) {
            assertThat(DryRun.of(home, "run", "--plugin=" + plugin).error()).contains("out of date: Wire.java");
        }
    }
}
