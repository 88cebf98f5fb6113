package io.fizeau.bench.coordinator.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** A builder for a fake benchmarks jar of another build. */
public final class FakeBuildJar {
    private static final String LIST = "META-INF/BenchmarkList";

    private final Map<String, String> entries = new LinkedHashMap<>();

    public FakeBuildJar() throws IOException {
        entries.put(LIST, list());

        entries.put("io/fizeau/bench/runfolder/build.properties", "version=0.0.9\njmh=1.37\n");
    }

    /** Replaces text in the benchmark list. */
    public FakeBuildJar replace(String target, String replacement) {
        String list = entries.get(LIST);
        if (!list.contains(target)) {
            throw new IllegalArgumentException("the list has no " + target);
        }
        entries.put(LIST, list.replace(target, replacement));
        return this;
    }

    public FakeBuildJar with(String entry, String content) {
        entries.put(entry, content);
        return this;
    }

    public Path write(Path jar) throws IOException {
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    /** Returns the generated benchmark lists of this build and its tests. */
    private static String list() throws IOException {
        StringBuilder all = new StringBuilder();
        for (URL list : Collections.list(FakeBuildJar.class.getClassLoader().getResources(LIST))) {
            try (InputStream in = list.openStream()) {
                all.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return all.toString();
    }
}
