package io.fizeau.results;

import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Note;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes synthetic run folders in the format of {@code fizeau run}, for tests. */
public final class RunFolderBuilder {
    /** The name of the round-trip benchmark. */
    public static final String CLOSED = "io.fizeau.bench.suite.RoundTripBenchmark.closed";
    /** The name of the throughput benchmark. */
    public static final String ONE_WAY = "io.fizeau.bench.suite.ThroughputBenchmark.oneWay";

    /** The name of the open-loop benchmark. */
    public static final String OPEN_LOOP = "io.fizeau.bench.suite.OpenLoopBenchmark.offered";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final ObjectNode manifest = JSON.createObjectNode();
    private int planned;
    private int finished;
    private int index;
    private String currentVariant = "";
    private String[] currentJvmArgs = {};

    public RunFolderBuilder(final Path folder) {
        this.folder = folder;
        manifest.put("schema", "fizeau.manifest/3")
                .put("label", "test")
                .put("complete", true)
                .put("incompleteReason", "")
                .put("startedAt", "2026-01-02T03:04:05Z")
                .put("endedAt", "2026-01-02T03:06:05Z")
                .put("preset", "quick")
                .put("topology", "LOOPBACK");
        manifest.putObject("build")
                .put("version", "1.0")
                .put("gitCommit", "0123456789abcdef")
                .put("gitDirty", "false");
        manifest.putObject("host")
                .put("cpuModel", "A Processor")
                .put("availableProcessors", "2")
                .put("kernel", "Linux version 6.1.0 (someone@somewhere) #1 SMP");
        manifest.putObject("jvm").put("javaVersion", "17.0.15");
        manifest.putArray("transports");
        manifest.putArray("skipped");
        manifest.putArray("forks");
    }

    /** Returns the mutable manifest. */
    public ObjectNode manifest() {
        return manifest;
    }

    public RunFolderBuilder rounds(final int plannedRounds, final int finishedRounds) {
        planned = plannedRounds;
        finished = finishedRounds;
        return this;
    }

    public RunFolderBuilder incomplete(final String reason) {
        manifest.put("complete", false).put("incompleteReason", reason);
        return this;
    }

    public RunFolderBuilder transport(final String spec, final String waitStrategy, final String... guarantees) {
        final ObjectNode node = ((ArrayNode) manifest.get("transports")).addObject();
        node.put("spec", spec).put("name", spec.replaceFirst("[?+].*", ""));
        final ArrayNode array = node.putArray("guarantees");
        for (final String guarantee : guarantees) {
            array.add(guarantee);
        }
        node.put("waitStrategy", waitStrategy);
        node.put("available", true).put("reason", "");
        node.putObject("tck").put("verdict", "PASSED").put("detail", "");
        return this;
    }

    /** Declares a variant with the transports that were added so far. The following forks belong to it. */
    public RunFolderBuilder useVariant(final String name, final String... jvmArgs) {
        currentVariant = name;
        if (manifest.path("variants")
                .valueStream()
                .noneMatch(node -> node.path("name").asString().equals(name))) {
            final ObjectNode node = manifest.withArray("variants").addObject().put("name", name);
            node.set("jvmArgs", JSON.valueToTree(jvmArgs));
            for (final String field : new String[] {"build", "jvm", "transports"}) {
                node.set(field, manifest.get(field).deepCopy());
            }
        }
        return this;
    }

    /** Sets the JVM options of the following forks. */
    public RunFolderBuilder useJvmArgs(final String... jvmArgs) {
        currentJvmArgs = jvmArgs.clone();
        return this;
    }

    /** Marks the run as a two-host run. */
    public RunFolderBuilder hosts(final String client, final String server) {
        final ArrayNode hosts = manifest.put("topology", "NETWORK").putArray("hosts");
        hosts.addObject().put("role", "client").put("host", client).put("address", "192.0.2.1");
        hosts.addObject().put("role", "server").put("host", server).put("address", "192.0.2.2");
        hosts.forEach(host -> ((ObjectNode) host).put("description", "eth0, A Processor, JDK 17"));
        return this;
    }

    public RunFolderBuilder bare(final String spec, final String bare) {
        manifest.get("transports").forEach(node -> {
            if (node.get("spec").asString().equals(spec)) {
                ((ObjectNode) node).put("baseSpec", bare);
            }
        });
        return this;
    }

    public RunFolderBuilder tck(final int transport, final String verdict, final String detail) {
        ((ObjectNode) manifest.get("transports").get(transport))
                .putObject("tck")
                .put("verdict", verdict)
                .put("detail", detail);
        return this;
    }

    public RunFolderBuilder unavailable(final int transport, final String reason) {
        ((ObjectNode) manifest.get("transports").get(transport))
                .put("available", false)
                .put("reason", reason);
        return this;
    }

    public RunFolderBuilder skipped(final String spec, final String reason) {
        ((ArrayNode) manifest.get("skipped")).addObject().put("spec", spec).put("reason", reason);
        return this;
    }

    /** Adds a closed-loop fork with 2,000 samples at the median and 40 at three times the median. */
    public RunFolderBuilder closed(final int round, final String spec, final double p50Ns) {
        return closed(round, spec, "32", "[[" + p50Ns + ", 2000], [" + p50Ns * 3 + ", 40]]");
    }

    /** Adds a closed-loop fork with one JSON histogram per iteration. */
    public RunFolderBuilder closed(
            final int round, final String spec, final String messageBytes, final String... iterations) {
        final String primary =
                "{\"score\": 1, \"scoreError\": \"NaN\", \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [["
                        + String.join(", ", iterations) + "]]}";
        return fork(round, CLOSED, Map.of("transport", spec, "messageBytes", messageBytes), "sample", primary);
    }

    /** Adds a throughput fork with one value per iteration. */
    public RunFolderBuilder oneWay(
            final int round, final String spec, final String sends, final double... messagesPerSecond) {
        final String values = Arrays.toString(messagesPerSecond);
        final String primary =
                "{\"score\": 1, \"scoreError\": \"NaN\", \"scoreUnit\": \"ops/s\", \"rawData\": [" + values + "]}";
        return fork(round, ONE_WAY, Map.of("transport", spec, "messageBytes", "32", "sends", sends), "thrpt", primary);
    }

    /** Adds an open-loop fork with a schedule lag of 1 us. */
    public RunFolderBuilder openLoop(
            final int round,
            final String spec,
            final String rate,
            final long scheduled,
            final long responses,
            final long lost,
            final double p50Ns,
            final double p99Ns) {
        return openLoop(round, spec, rate, scheduled, responses, lost, p50Ns, p99Ns, 1_000);
    }

    /**
     * Adds an open-loop fork. Messages without a response that are not lost count as unsent.
     */
    public RunFolderBuilder openLoop(
            final int round,
            final String spec,
            final String rate,
            final long scheduled,
            final long responses,
            final long lost,
            final double p50Ns,
            final double p99Ns,
            final double scheduleLagP99Ns) {
        return openLoop(round, spec, rate, scheduled, responses, lost, p50Ns, p99Ns, scheduleLagP99Ns, 0);
    }

    /** Adds an open-loop fork with a backlog of messages that were not yet accepted when the iteration ended. */
    public RunFolderBuilder openLoop(
            final int round,
            final String spec,
            final String rate,
            final long scheduled,
            final long responses,
            final long lost,
            final double p50Ns,
            final double p99Ns,
            final double scheduleLagP99Ns,
            final long backlog) {
        final Map<String, Double> secondary = new LinkedHashMap<>();
        secondary.put("response:p50", p50Ns);
        secondary.put("response:p99", p99Ns);
        secondary.put("response:max", 2 * p99Ns);
        secondary.put("scheduleLag:p99", scheduleLagP99Ns);
        secondary.put("messages:scheduled", (double) scheduled);
        secondary.put("messages:accepted", (double) responses + lost);
        secondary.put("messages:onTime", (double) responses);
        secondary.put("messages:lost", (double) lost);
        secondary.put("messages:backlog", (double) backlog);
        secondary.put("messages:unsent", (double) scheduled - responses - lost);
        final String metrics = secondary.entrySet().stream()
                .map(e -> "\"" + e.getKey() + "\": {\"score\": " + e.getValue()
                        + ", \"scoreError\": \"NaN\", \"scoreUnit\": \"ns\", \"rawData\": [[" + e.getValue() + "]]}")
                .collect(Collectors.joining(", ", "{", "}"));
        return fork(
                round,
                OPEN_LOOP,
                Map.of("transport", spec, "messageBytes", "32", "rate", rate),
                "thrpt",
                "{\"score\": 1000, \"scoreError\": \"NaN\", \"scoreUnit\": \"ops/s\", \"rawData\": [[1000]]}",
                metrics);
    }

    /** Adds a single-iteration fork over an impaired link, with the given secondary results. */
    public RunFolderBuilder overLink(
            final int round,
            final String benchmark,
            final Map<String, String> params,
            final Map<String, Double> secondary) {
        final String metrics = secondary.entrySet().stream()
                .map(e -> "\"" + e.getKey() + "\": {\"score\": " + e.getValue()
                        + ", \"scoreError\": \"NaN\", \"scoreUnit\": \"ns\", \"rawData\": [[" + e.getValue() + "]]}")
                .collect(Collectors.joining(", ", "{", "}"));
        return fork(
                        round,
                        "io.fizeau.bench.suite." + benchmark,
                        params,
                        "thrpt",
                        "{\"score\": 1000, \"scoreError\": \"NaN\", \"scoreUnit\": \"ops/s\", \"rawData\": [[1000]]}",
                        metrics)
                .note("link", "tun")
                .note("link.status", "OK")
                .note("impairment", params.getOrDefault("impair", "none"));
    }

    /** Adds a fork with suite-specific secondary results. */
    public RunFolderBuilder customMetrics(
            final int round,
            final String benchmark,
            final Map<String, String> params,
            final double perSecond,
            final Map<String, Double> secondary) {
        final String metrics = secondary.entrySet().stream()
                .map(e -> "\"" + e.getKey() + "\": {\"score\": " + e.getValue()
                        + ", \"scoreError\": \"NaN\", \"scoreUnit\": \"ns\", \"rawData\": [[" + e.getValue() + "]]}")
                .collect(Collectors.joining(", ", "{", "}"));
        return fork(
                round,
                "io.fizeau.bench.suite." + benchmark,
                params,
                "thrpt",
                "{\"score\": " + perSecond + ", \"scoreError\": \"NaN\", \"scoreUnit\": \"ops/s\", \"rawData\": [["
                        + perSecond + "]]}",
                metrics);
    }

    public RunFolderBuilder fork(
            final int round,
            final String benchmark,
            final Map<String, String> params,
            final String mode,
            final String primary) {
        final String secondary = "{\"gc.alloc.rate.norm\": {\"score\": 0.004, \"scoreError\": \"NaN\", "
                + "\"scoreUnit\": \"B/op\", \"rawData\": [[0.004]]}, \"server:alloc.norm\": {\"score\": 16.0, "
                + "\"scoreError\": \"NaN\", \"scoreUnit\": \"B/op\", \"rawData\": [[16.0]]}}";
        return fork(round, benchmark, params, mode, primary, secondary);
    }

    public RunFolderBuilder fork(
            final int round,
            final String benchmark,
            final Map<String, String> params,
            final String mode,
            final String primary,
            final String secondary) {
        final String file = String.format(Locale.ROOT, "jmh/%03d.json", index);
        final String paramsJson = JSON.valueToTree(params).toString();
        write(
                file,
                "[{\"jmhVersion\": \"1.37\", \"benchmark\": \"" + benchmark + "\", \"mode\": \"" + mode
                        + "\", \"threads\": 1, \"forks\": 1, \"jdkVersion\": \"17.0.15\", \"jvmArgs\": "
                        + JSON.valueToTree(currentJvmArgs) + ", \"params\": " + paramsJson
                        + ", \"primaryMetric\": " + primary + ", \"secondaryMetrics\": " + secondary + "}]\n");
        addForkEntry(round, file, benchmark, params, "OK", "");
        return this;
    }

    public RunFolderBuilder failed(final int round, final String benchmark, final String spec, final String reason) {
        return failed(round, benchmark, Map.of("transport", spec, "messageBytes", "32"), reason);
    }

    public RunFolderBuilder failed(
            final int round, final String benchmark, final Map<String, String> params, final String reason) {
        addForkEntry(round, "", benchmark, params, "FAILED", reason);
        return this;
    }

    private void addForkEntry(
            final int round,
            final String file,
            final String benchmark,
            final Map<String, String> params,
            final String status,
            final String reason) {
        final ObjectNode node = ((ArrayNode) manifest.get("forks")).addObject();
        node.put("index", index++).put("round", round).put("file", file).put("benchmark", benchmark);
        node.set("params", JSON.valueToTree(params));
        if (!currentVariant.isEmpty()) {
            node.withObject("/params").put("variant", currentVariant);
        }
        node.put("status", status).put("reason", reason);
        planned = Math.max(planned, round + 1);
        finished = Math.max(finished, manifest.get("complete").asBoolean() ? round + 1 : 0);
    }

    /** Adds a note to the most recent fork. */
    public RunFolderBuilder note(final String name, final String text) {
        ((ObjectNode) manifest.get("forks").get(index - 1)).withObject("/notes").put(name, text);
        return this;
    }

    /** Adds a declared note to the most recent fork. */
    public RunFolderBuilder note(final Note note, final String text) {
        return note(note.name(), text);
    }

    /** Adds a finding to the most recent fork. */
    public RunFolderBuilder finding(final ForkFinding finding) {
        ((ObjectNode) manifest.get("forks").get(index - 1))
                .withArray("findings")
                .addPOJO(finding);
        return this;
    }

    /** Writes the manifest and returns the run folder. */
    public Path write() {
        if (!manifest.has("suites") && !manifest.path("topology").asString().equals(JarRows.TOPOLOGY)) {
            manifest.set("suites", JSON.valueToTree(StoredSuites.ALL));
        }
        manifest.putObject("rounds")
                .put("planned", planned)
                .put("finished", finished)
                .put("seed", 1);
        write("manifest.json", manifest.toPrettyString());
        return folder;
    }

    public void write(final String file, final String text) {
        try {
            final Path path = folder.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, text);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
