package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.Suite;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.DefaultBaseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs every suite once, with options chosen so that all pairs of their values occur, and checks what client and server
 * report about themselves. Each run also repeats its plan from the stored experiment. Each run starts at least three
 * JVMs, and most need a network namespace.
 */
@Tag("release")
class OptionPairsIT {
    private static final String CURRENT_JAVA_VERSION = System.getProperty("java.version");

    /** The values of each factor, as lines of an experiment file; the first is the default. */
    private static final List<List<String>> FACTORS = List.of(
            List.of("", "server: thread", "impair: delay=1ms"),
            List.of("", "transports: tcp-nio?noDelay=false", "transports: arq-selective"),
            List.of("", "jvmArgs: -XX:+UseG1GC -Dpairs=1", "jmh: -jvmArgsAppend -XX:+UseParallelGC"),
            List.of("", "java: " + otherJdk()));

    @TempDir
    static Path planning;

    @TempDir
    Path home;

    private static String otherJdk() {
        for (String version : List.of("25", "21", "17")) {
            try {
                JdkLocator.executable(version);
                if (Integer.parseInt(version) != Runtime.version().feature()) {
                    return version;
                }
            } catch (TransportException ignored) {
                // Not installed.
            }
        }
        return Integer.toString(Runtime.version().feature());
    }

    /** Gives each suite the accepted combination that covers the most new pairs, until all are covered. */
    static List<Arguments> sample() throws IOException {
        List<List<String>> combinations = List.of(List.of());
        for (List<String> factor : FACTORS) {
            combinations = combinations.stream()
                    .flatMap(start -> factor.stream()
                            .map(value -> Stream.concat(start.stream(), Stream.of(value))
                                    .toList()))
                    .toList();
        }
        Set<List<Object>> uncovered = new HashSet<>();
        combinations.forEach(combination -> uncovered.addAll(pairs(combination)));
        Map<String, Suite> byLabel = new LinkedHashMap<>();
        BuiltInSuites.all().forEach(suite -> byLabel.putIfAbsent(suite.label(), suite));
        List<Arguments> sample = new ArrayList<>();
        List<Suite> suites = new ArrayList<>(byLabel.values());
        // The first suites support every option, so they come last and cover what is left.
        Collections.reverse(suites);
        for (Suite suite : suites) {
            List<List<String>> best = new ArrayList<>(combinations);
            best.sort(Comparator.comparingLong(combination ->
                    -pairs(combination).stream().filter(uncovered::contains).count()));
            Set<List<String>> rejected = new HashSet<>();
            for (List<String> combination : best) {
                // Only the first two factors can be rejected.
                if (!rejected.contains(combination.subList(0, 2))
                        && DryRun.of(planning, arguments(planning, suite, combination))
                                        .status()
                                == 0) {
                    sample.add(Arguments.of(suite, combination));
                    uncovered.removeAll(pairs(combination));
                    break;
                }
                rejected.add(combination.subList(0, 2));
            }
        }
        if (HostRequirements.hasTun()) {
            assertThat(sample).hasSameSizeAs(suites);
            assertThat(uncovered).isEmpty();
        }
        return sample;
    }

    private static List<List<Object>> pairs(List<String> combination) {
        List<List<Object>> pairs = new ArrayList<>();
        for (int i = 0; i < combination.size(); i++) {
            for (int j = 0; j < i; j++) {
                pairs.add(List.of(i, combination.get(i), j, combination.get(j)));
            }
        }
        return pairs;
    }

    /** Reduces a suite to one scenario of its first benchmark. */
    private static List<String> arguments(Path directory, Suite suite, List<String> combination) throws IOException {
        BenchmarkListEntry benchmark = BenchmarkEntries.installed().values().stream()
                .filter(entry -> suite.descriptor().containsBenchmark(entry.getUsername()))
                .findFirst()
                .orElseThrow();
        Map<String, String[]> params = benchmark.getParams().orElse(Map.of());
        List<String> lines = new ArrayList<>(combination);
        lines.addAll(List.of("suites: " + benchmark.getUsername(), "rounds: 1"));
        if (params.containsKey("transport") && combination.get(1).isEmpty()) {
            lines.add("transports: "
                    + Stream.of(params.get("transport"))
                            .filter(spec -> spec.startsWith("tcp"))
                            .findFirst()
                            .orElseThrow());
        } else if (suite.descriptor().defaultBaseline() == DefaultBaseline.WITHOUT_LAYERS
                && params.containsKey("transport")) {
            lines.set(1, combination.get(1) + "+crc32c");
        }
        if (params.containsKey("messageBytes")) {
            lines.add("sizes: 256");
        }
        if (suite.linkUse().isRequired()
                && suite.linkUse() != LinkUse.REPLACED
                && combination.get(0).isEmpty()) {
            lines.add("impair: delay=2ms:rate=20mbit:queue=50k");
        }
        Path file = Files.write(directory.resolve("pairs.yaml"), lines);
        List<String> arguments = new ArrayList<>(List.of("run", file.toString(), "--", "-wi", "0", "-r", "300ms"));
        params.forEach((name, values) -> {
            if (values.length > 1 && !List.of("transport", "messageBytes").contains(name)) {
                arguments.addAll(List.of("-p", name + '=' + values[0]));
            }
        });
        return arguments;
    }

    @ParameterizedTest
    @MethodSource("sample")
    void shouldApplyTheOptionsToClientAndServer(Suite suite, List<String> combination) throws Exception {
        List<String> arguments = arguments(home, suite, combination);
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.toArray(String[]::new))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
        Path folder;
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            folder = runs.findFirst().orElseThrow();
        }
        JsonNode manifest =
                new ObjectMapper().readTree(folder.resolve("manifest.json").toFile());
        assertThat(manifest.path("forks")).isNotEmpty().allSatisfy(fork -> check(fork, combination));

        arguments.add(1, "--seed=" + manifest.at("/rounds/seed").asLong());
        assertThat(DryRun.of(home, "run", folder.resolve("experiment.yaml").toString())
                        .plan())
                .isEqualTo(DryRun.of(home, arguments).plan());
    }

    private static void check(JsonNode fork, List<String> combination) {
        JsonNode notes = fork.path("notes");
        JsonNode params = fork.path("params");
        String version = combination.get(3).isEmpty()
                ? CURRENT_JAVA_VERSION
                : combination.get(3).substring("java: ".length());
        String collector = Stream.of("G1", "Parallel")
                .filter(combination.get(2)::contains)
                .findFirst()
                .orElse("Serial");
        boolean hasServer = params.has("transport");
        for (String side : hasServer ? List.of("client", "server") : List.<String>of()) {
            assertThat(notes.path(side + "Jvm").asString())
                    .as(fork.toString())
                    .startsWith(version)
                    .contains(collector);
            assertThat(notes.path(side + "JvmArgs").asString().contains("-Dpairs=1"))
                    .isEqualTo(combination.get(2).contains("-Dpairs=1"));
        }
        if (!combination.get(1).isEmpty()) {
            String selected = combination.get(1).substring("transports: ".length());
            assertThat(notes.path("serverTransport").asString()).contains(selected.split("\\?", -1));
        }
        if (combination.get(0).startsWith("server")) {
            assertThat(notes.path("server").asString()).as(fork.toString()).contains("thread");
        }
        if (combination.get(0).startsWith("impair")) {
            assertThat(params.path("impair").asString()).isEqualTo("delay=1ms");
            assertThat(notes.path("link.toServer.passed").asLong())
                    .as(fork.toString())
                    .isPositive();
        }
    }
}
