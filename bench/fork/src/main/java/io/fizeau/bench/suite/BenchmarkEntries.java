package io.fizeau.bench.suite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** A reader of the benchmark list that JMH generates for a build. Thread-safe. */
public final class BenchmarkEntries {
    private static final String LIST_RESOURCE = BenchmarkList.BENCHMARK_LIST.substring(1);

    private BenchmarkEntries() {}

    /** Returns the entries on the class path by fully qualified name, in list order. */
    public static Map<String, BenchmarkListEntry> installed() {
        return InstalledHolder.ENTRIES;
    }

    private static Map<String, BenchmarkListEntry> readInstalled() {
        final Map<String, BenchmarkListEntry> entries = new LinkedHashMap<>();
        try {
            final List<URL> lists =
                    Collections.list(BenchmarkEntries.class.getClassLoader().getResources(LIST_RESOURCE));
            for (final URL list : lists) {
                try (InputStream in = list.openStream()) {
                    add(entries, in);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }

    /**
     * Returns the entries of a jar by fully qualified name, or an empty map if the jar has no benchmark list.
     *
     * @param jar a jar or a class directory.
     * @throws IOException if the file is not a jar, or this JMH version cannot parse its benchmark list.
     */
    public static Map<String, BenchmarkListEntry> read(final Path jar) throws IOException {
        final Map<String, BenchmarkListEntry> entries = new LinkedHashMap<>();
        if (Files.isDirectory(jar)) {
            if (Files.exists(jar.resolve(LIST_RESOURCE))) {
                try (InputStream in = Files.newInputStream(jar.resolve(LIST_RESOURCE))) {
                    add(entries, in);
                }
            }
            return entries;
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            final ZipEntry list = zip.getEntry(LIST_RESOURCE);
            if (list != null) {
                try (InputStream in = zip.getInputStream(list)) {
                    add(entries, in);
                }
            }
        } catch (final IllegalStateException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IOException("its " + LIST_RESOURCE + " cannot be read: " + e.getMessage(), e);
        }
        return entries;
    }

    private static void add(final Map<String, BenchmarkListEntry> entries, final InputStream list) throws IOException {
        // As JMH's runner does, skip comments, and the blank lines that Shade leaves between appended lists.
        new String(list.readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(BenchmarkListEntry::new)
                .forEach(entry -> entries.put(entry.getUsername(), entry));
    }

    /** Reads the class path once, on first use. */
    private static final class InstalledHolder {
        static final Map<String, BenchmarkListEntry> ENTRIES = Collections.unmodifiableMap(readInstalled());
    }
}
