package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredRuns;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Seeded mutations of the reference runs. {@code -Dfizeau.mutations=N} tests the seeds below N. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class MutatedRunsIT {
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "0",
            "-1",
            "1e-320",
            "1e308",
            "-1e308",
            "2147483647",
            "9223372036854775807",
            "[]",
            "[null]",
            "[[]]",
            "{}",
            "{\"a\":{}}");
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            ".",
            "0",
            "-1",
            "NaN",
            "+INF",
            "-INF",
            "1e999",
            "9".repeat(30),
            "1.2.3",
            "?",
            "+",
            "=",
            "%s$1\\",
            "../x",
            "\0",
            "\033[31m\n",
            "\ud800",
            "+1000000000-01-01T00:00:00Z",
            "response:p999",
            "service:p1.2.3",
            "p999Ns",
            "0,".repeat(5_000) + "0");

    @TempDir
    private Path temp;

    static IntStream seeds() {
        // These found a good run that was dropped, a stack overflow in a regex, and an endless axis.
        IntStream regressions = IntStream.of(37, 39, 139);
        return IntStream.concat(IntStream.range(0, Integer.getInteger("fizeau.mutations", 24)), regressions)
                .distinct();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldNeverCrashOrDropTheGoodRun(int seed) throws IOException {
        List<Path> references = StoredRuns.all();
        Path reference = references.get(seed % references.size());
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        long rowSeed = random.nextLong();
        Path good = RunContent.sample(reference, rowSeed, 0).folder(temp.resolve("good"));
        RunContent content = RunContent.sample(reference, rowSeed, 1);
        mutate(content, random);
        Path run = (random.nextInt(4) == 0 ? content.submitted() : content).folder(temp.resolve("mutated"));

        for (String command : RunCommands.names()) {
            RunCommands.invoke(command, run, good, temp).assertNoCrash();
        }
        execute("show", run, "--format", pick(List.of("json", "csv", "markdown"), random))
                .assertNoCrash();
        execute("show", run, "--why", "Benchmark").assertNoCrash();
        assertThat(execute("show", run, "--slo", "p99=1ms", "--needs", "ordered")
                        .errors())
                .noneMatch(error -> error.contains("cannot be processed"));

        assertThat(temp.resolve("runs.csv")).content().contains("," + good + ",");
    }

    private static void mutate(RunContent content, Random random) throws IOException {
        // Equal mutations in all forks get past medians.
        long commonSeed = random.nextLong();
        boolean keepsStructure = random.nextInt(3) > 0;
        String text = pick(TEXTS, random);
        double number =
                pick(List.of(0.0, -1.0, 1e-320, 1e308, -1e308, 1e11, Double.NaN, Double.POSITIVE_INFINITY), random);
        boolean isCorrelated = random.nextBoolean();
        for (String name : content.names("")) {
            Random ofFile = isCorrelated ? new Random(commonSeed) : random;
            if (name.endsWith(".json")) {
                JsonNode json = RunContent.JSON.readTree(content.bytes(name));
                if (keepsStructure) {
                    replaceLeaves(json, pick(List.of(2, 5, 20), ofFile), text, number, ofFile);
                } else {
                    mutateJson(json, pick(List.of(10, 30, 100), ofFile), ofFile);
                }
                content.with(name, json);
            } else {
                content.with(name, mutateLog(new String(content.bytes(name), UTF_8), ofFile));
            }
            if (random.nextInt(40) == 0) {
                content.files()
                        .put(name, Arrays.copyOf(content.bytes(name), random.nextInt(content.bytes(name).length)));
            }
        }
    }

    /** Replaces or renames one in {@code period} nodes. */
    private static void mutateJson(JsonNode node, int period, Random random) throws IOException {
        for (JsonNode child : node) {
            mutateJson(child, period, random);
        }
        if (node instanceof ObjectNode object) {
            for (String field : object.propertyStream().map(Map.Entry::getKey).toList()) {
                if (random.nextInt(period) == 0) {
                    if (random.nextInt(4) == 0) {
                        object.set(pick(TEXTS.subList(0, TEXTS.size() - 1), random), object.remove(field));
                    } else {
                        object.set(field, value(random));
                    }
                }
            }
        } else if (node instanceof ArrayNode array && !array.isEmpty() && random.nextInt(period) == 0) {
            array.set(random.nextInt(array.size()), value(random));
        }
    }

    /** Replaces one in {@code period} scalars but keeps the forks readable, so that the values reach the statistics. */
    private static JsonNode replaceLeaves(JsonNode node, int period, String text, double number, Random random) {
        if (node instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                if (!Set.of("schema", "file", "benchmark", "status", "index", "topology", "rawDataHistogram")
                        .contains(field.getKey())) {
                    field.setValue(replaceLeaves(field.getValue(), period, text, number, random));
                }
            }
            if (object.get("secondaryMetrics") instanceof ObjectNode metrics && !metrics.isEmpty()) {
                metrics.set(
                        pick(TEXTS.subList(0, TEXTS.size() - 1), random),
                        metrics.iterator().next());
            }
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, replaceLeaves(array.get(i), period, text, number, random));
            }
        } else if (random.nextInt(period) == 0) {
            return RunContent.JSON.valueToTree(node.isNumber() ? number : text);
        }
        return node;
    }

    private static JsonNode value(Random random) throws IOException {
        return random.nextBoolean()
                ? RunContent.JSON.readTree(pick(VALUES, random))
                : RunContent.JSON.getNodeFactory().stringNode(pick(TEXTS, random));
    }

    /** Mutates below the compression, whose checksum would reject nearly every change. */
    private static String mutateLog(String log, Random random) throws IOException {
        StringBuilder mutated = new StringBuilder();
        for (String line : log.lines().toList()) {
            if (line.contains(",HIST") && random.nextBoolean()) {
                byte[] encoded = Base64.getDecoder().decode(line.substring(line.lastIndexOf(',') + 1));
                try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(encoded, 8, encoded.length))) {
                    byte[] histogram = in.readAllBytes();
                    int at = random.nextInt(random.nextBoolean() ? 40 : histogram.length);
                    Arrays.fill(
                            histogram, at, Math.min(histogram.length, at + pick(List.of(1, 1, 5, 9), random)), (byte)
                                    random.nextInt());
                    mutated.append(RunContent.interval(histogram));
                }
            } else {
                mutated.append(line).append('\n');
            }
        }
        return mutated.toString();
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
