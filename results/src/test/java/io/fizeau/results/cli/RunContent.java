package io.fizeau.results.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The files of a run in memory, to be modified and written as a folder or ZIP file. */
record RunContent(Map<String, byte[]> files) {
    static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    static final String MANIFEST = "manifest.json";

    /**
     * Loads up to three forks of each of two random rows of a stored run. Samples with different run numbers have
     * different end times, so they do not count as copies of one run.
     */
    static RunContent sample(Path run, long seed, int runIndex) throws IOException {
        RunFiles source = RunFiles.open(run);
        ObjectNode manifest = (ObjectNode) RunReader.manifestJson(source);
        List<List<JsonNode>> rows = new ArrayList<>(manifest.path("forks")
                .valueStream()
                .collect(Collectors.groupingBy(
                        fork -> fork.path("benchmark").asString() + fork.path("params"),
                        TreeMap::new,
                        Collectors.toList()))
                .values());
        Collections.rotate(rows, new Random(seed).nextInt(rows.size()));
        List<JsonNode> forks =
                rows.stream().limit(2).flatMap(row -> row.stream().limit(3)).toList();
        manifest.putArray("forks").addAll(forks);
        Instant endedAt = Instant.parse(manifest.path("endedAt").asString());
        manifest.put("endedAt", endedAt.plusSeconds(runIndex).toString());
        RunContent content = new RunContent(new TreeMap<>()).with(MANIFEST, manifest);
        for (JsonNode fork : forks) {
            String name = fork.path("file").asString();
            content.files.put(name, source.file(name).readAllBytes());
            for (RunFile log : source.list(name.replace("jmh/", "histograms/").replace(".json", "-"))) {
                content.files.put(log.name(), log.readAllBytes());
            }
        }
        return content;
    }

    byte[] bytes(String name) {
        return Objects.requireNonNull(files.get(name));
    }

    List<String> names(String prefix) {
        return files.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    RunContent with(String name, String text) {
        files.put(name, text.getBytes(UTF_8));
        return this;
    }

    RunContent with(String name, JsonNode json) throws IOException {
        return with(name, JSON.writeValueAsString(json));
    }

    RunContent withManifest(Consumer<ObjectNode> change) throws IOException {
        ObjectNode manifest = (ObjectNode) JSON.readTree(bytes(MANIFEST));
        change.accept(manifest);
        return with(MANIFEST, manifest);
    }

    RunContent renamed(UnaryOperator<String> rename) {
        RunContent copy = new RunContent(new TreeMap<>());
        files.forEach((name, bytes) -> copy.files.put(rename.apply(name), bytes));
        return copy;
    }

    /** Returns this as the only part of a submitted run, which {@code show --progress} reads too. */
    RunContent submitted() {
        return renamed(name -> "parts/0/r/" + name).with("job.json", "{\"parts\":1,\"jobs\":[]}");
    }

    Path folder(Path folder) throws IOException {
        for (String name : files.keySet()) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.write(folder.resolve(name), bytes(name));
        }
        return folder;
    }

    /** Encodes names as Windows Explorer does. */
    Path zip(Path file) throws IOException {
        try (ZipOutputStream zip =
                new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)), Charset.forName("IBM437"))) {
            zip.setLevel(1);
            for (String name : files.keySet()) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(bytes(name));
            }
        }
        return file;
    }

    /** Returns the line of a histogram log for an uncompressed HdrHistogram encoding. */
    static String interval(byte[] histogram) throws IOException {
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(deflated)) {
            out.write(histogram);
        }
        ByteBuffer envelope = ByteBuffer.allocate(8 + deflated.size())
                .putInt(0x1c849314)
                .putInt(deflated.size())
                .put(deflated.toByteArray());
        return "0.0,1.0,1.0," + Base64.getEncoder().encodeToString(envelope.array()) + "\n";
    }
}
