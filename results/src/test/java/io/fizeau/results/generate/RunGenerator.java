package io.fizeau.results.generate;

import io.fizeau.results.StoredSuites;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates synthetic run folders of any size with known ground truth, in the layout of {@code fizeau run}. Each row is
 * a closed-loop round trip. Each fork has its own median and a JMH result file of about 100 kB. Deterministic for a
 * given seed. Not thread-safe.
 */
public final class RunGenerator {
    private static final String BENCHMARK = "io.fizeau.bench.suite.RoundTripBenchmark.closed";
    private static final List<String> TRANSPORTS = List.of(
            "tcp-nio",
            "aeron-udp",
            "aeron-ipc",
            "arq-selective",
            "arq-nak",
            "arq-fec",
            "arq-go-back-n",
            "arq-stop-and-wait",
            "udp",
            "tcp-nio+crc32c");
    private static final List<String> GUARANTEES = List.of("reliable", "ordered", "boundaries");
    private static final String LABEL = "generated";
    private static final int ITERATIONS = 2;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final long seed;
    private int rows = 10;
    private int forks = 10;
    private double forkSd = 0.03;
    private double ratio = 1;
    private int buckets = 900;
    private Instant start = Instant.parse("2026-01-02T03:04:05Z");

    public RunGenerator(final long seed) {
        this.seed = seed;
    }

    /** Sets the number of rows. Rows vary the transport first, then the message size. */
    public RunGenerator rows(final int count) {
        rows = count;
        return this;
    }

    /** Sets the number of forks per row, which equals the number of rounds. */
    public RunGenerator forks(final int count) {
        forks = count;
        return this;
    }

    /** Sets the log-scale standard deviation of the forks. */
    public RunGenerator spread(final double forkLogSd) {
        forkSd = forkLogSd;
        return this;
    }

    /** Sets the slowdown factor. */
    public RunGenerator ratio(final double slowdown) {
        ratio = slowdown;
        return this;
    }

    /** Sets the number of histogram buckets, which determines the file size. */
    public RunGenerator buckets(final int count) {
        buckets = count;
        return this;
    }

    public RunGenerator start(final Instant instant) {
        start = instant;
        return this;
    }

    /** Creates the run folder and returns its path. */
    public Path write(final Path folder) {
        return write(folder, "0123456789abcdef", start, ratio, seed);
    }

    /**
     * Writes runs of a baseline build, and of a candidate build that differs by the ratio.
     *
     * @return the run folders, alternating between the baseline and the candidate.
     */
    public List<Path> writeRuns(final Path parent, final int runsPerSide) {
        final List<Path> folders = new ArrayList<>();
        for (int i = 0; i < 2 * runsPerSide; i++) {
            final boolean isBase = i % 2 == 0;
            folders.add(write(
                    parent.resolve((isBase ? "base-" : "candidate-") + i / 2),
                    isBase ? "0123456789abcdef" : "89abcdef01234567",
                    start.plusSeconds(3600L * i),
                    isBase ? 1 : ratio,
                    seed + i));
        }
        return folders;
    }

    private Path write(
            final Path folder,
            final String commit,
            final Instant startedAt,
            final double slowdown,
            final long runSeed) {
        final Random forkRandom = new Random(runSeed);
        try {
            Files.createDirectories(folder.resolve("jmh"));
            final ObjectNode manifest = manifest(commit, startedAt);
            int index = 0;
            for (int round = 0; round < forks; round++) {
                for (int row = 0; row < rows; row++) {
                    final double medianNs =
                            (5_000 + 500.0 * row) * slowdown * Math.exp(forkSd * forkRandom.nextGaussian());
                    final ObjectNode params = params(row);
                    final String file = String.format(Locale.ROOT, "jmh/%03d.json", index);
                    Files.writeString(folder.resolve(file), jmh(params, medianNs, forkRandom));
                    manifest.withArray("forks")
                            .addObject()
                            .put("index", index)
                            .put("round", round)
                            .put("file", file)
                            .put("benchmark", BENCHMARK)
                            .put("status", "OK")
                            .put("reason", "")
                            .set("params", params);
                    index++;
                }
            }
            Files.writeString(folder.resolve("manifest.json"), manifest.toPrettyString());
            return folder;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode params(final int row) {
        return JSON.createObjectNode()
                .put("transport", TRANSPORTS.get(row % TRANSPORTS.size()))
                .put("messageBytes", "" + 32 * (1 + row / TRANSPORTS.size()))
                .put("server", "process")
                .put("clientCpu", "auto")
                .put("serverCpu", "auto")
                .put("service", "none");
    }

    private ObjectNode manifest(final String commit, final Instant startedAt) {
        final ObjectNode manifest = JSON.createObjectNode();
        manifest.putArray("suites").addPOJO(StoredSuites.ROUND_TRIP);
        manifest.put("schema", "fizeau.manifest/3")
                .put("label", LABEL)
                .put("complete", true)
                .put("incompleteReason", "")
                .put("startedAt", startedAt.toString())
                .put("endedAt", startedAt.plusSeconds(4L * forks * rows).toString())
                .put("preset", "standard")
                .put("topology", "LOOPBACK");
        manifest.putArray("commandLine").add("run").add("--label").add(LABEL);
        manifest.putObject("build")
                .put("version", "1.0")
                .put("gitCommit", commit)
                .put("gitDirty", "false")
                .putObject("dependencies")
                .put("jmh", "1.37");
        manifest.putObject("host")
                .put("cpuModel", "A Processor")
                .put("availableProcessors", "2")
                .put("loadAverage", "0." + seed % 100)
                .put("kernel", "Linux version 6.1.0 (someone@somewhere) #1 SMP");
        manifest.putObject("jvm").put("javaVersion", "17.0.15").put("collector", "Serial");
        manifest.putObject("rounds").put("planned", forks).put("finished", forks);
        final ArrayNode transports = manifest.putArray("transports");
        for (final String spec : TRANSPORTS) {
            final ObjectNode transport = transports.addObject();
            transport.put("spec", spec).put("name", spec.replaceFirst("[?+].*", ""));
            GUARANTEES.forEach(transport.putArray("guarantees")::add);
            transport.put("waitStrategy", "spinning").put("available", true).put("reason", "");
            transport.putObject("tck").put("verdict", "PASSED").put("detail", "");
        }
        manifest.putArray("forks");
        return manifest;
    }

    /** Returns a result in the layout of JMH's JSON writer, with one deeply indented line per histogram bucket. */
    private String jmh(final ObjectNode params, final double medianNs, final Random random) {
        final StringBuilder json = new StringBuilder(64 * ITERATIONS * buckets);
        json.append("[\n    {\n        \"jmhVersion\" : \"1.37\",\n        \"benchmark\" : \"")
                .append(BENCHMARK)
                .append("\",\n        \"mode\" : \"sample\",\n        \"threads\" : 1,\n        \"forks\" : 1,\n")
                .append("        \"jdkVersion\" : \"17.0.15\",\n        \"params\" : ")
                .append(params)
                .append(",\n        \"primaryMetric\" : {\n            \"score\" : ")
                .append(medianNs * 1.05)
                .append(",\n            \"scoreError\" : \"NaN\",\n            \"scorePercentiles\" : {\n")
                .append("                \"50.0\" : ")
                .append(medianNs)
                .append("\n            },\n            \"scoreUnit\" : \"ns/op\",\n")
                .append("            \"rawDataHistogram\" : [\n                [\n");
        for (int iteration = 0; iteration < ITERATIONS; iteration++) {
            json.append(iteration == 0 ? "" : ",\n").append("                    [\n");
            histogram(json, medianNs, random);
            json.append("                    ]");
        }
        json.append("\n                ]\n            ]\n        },\n        \"secondaryMetrics\" : {\n");
        secondary(json, "client:alloc.norm", "B/op", 57 + random.nextDouble() / 10)
                .append(",\n");
        secondary(json, "gc.alloc.rate.norm", "B/op", 60 + random.nextDouble()).append(",\n");
        secondary(json, "service:p50", "ns", medianNs).append(",\n");
        secondary(json, "service:p90", "ns", medianNs * 1.2).append(",\n");
        secondary(json, "service:p99", "ns", medianNs * 2 * Math.exp(0.1 * random.nextGaussian()))
                .append(",\n");
        secondary(json, "service:max", "ns", medianNs * 40 * Math.exp(Math.abs(random.nextGaussian())))
                .append("\n        }\n    }\n]\n");
        return json.toString();
    }

    /** Appends a log-normal histogram of 20,000 samples with a standard deviation of 10%, truncated at three sigma. */
    private void histogram(final StringBuilder json, final double medianNs, final Random random) {
        for (int bucket = 0; bucket < buckets; bucket++) {
            final double z = -3 + 6.0 * (bucket + 0.5) / buckets;
            final double expected = 20_000 * 6.0 / buckets * Math.exp(-z * z / 2) / Math.sqrt(2 * Math.PI);
            json.append("                        [ ")
                    .append(Math.rint(medianNs * Math.exp(0.1 * z) * 10) / 10)
                    .append(", ")
                    .append(Math.max(1, Math.round(expected + Math.sqrt(expected) * random.nextGaussian())))
                    .append(bucket + 1 < buckets ? " ],\n" : " ]\n");
        }
    }

    private static StringBuilder secondary(
            final StringBuilder json, final String label, final String unit, final double value) {
        json.append("            \"").append(label).append("\" : {\n                \"score\" : ");
        json.append(value).append(",\n                \"scoreError\" : \"NaN\",\n");
        json.append("                \"scoreUnit\" : \"").append(unit).append("\",\n");
        json.append("                \"rawData\" : [\n                    [\n");
        for (int iteration = 0; iteration < ITERATIONS; iteration++) {
            json.append("                        ").append(value).append(iteration + 1 < ITERATIONS ? ",\n" : "\n");
        }
        return json.append("                    ]\n                ]\n            }");
    }

    /**
     * Writes a run of the baseline and one of the candidate.
     *
     * @param args the parent directory, the number of rows, the forks per row, and the candidate's slowdown factor.
     */
    public static void main(final String[] args) {
        new RunGenerator(1)
                .rows(Integer.parseInt(args[1]))
                .forks(Integer.parseInt(args[2]))
                .ratio(Double.parseDouble(args[3]))
                .writeRuns(Path.of(args[0]), 1);
    }
}
