package io.fizeau.results.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A run in a ZIP file. Nothing is extracted, so entry names never reach the file system. Histograms are read on demand;
 * the file therefore stays open until this object is garbage-collected.
 */
final class ZipRunSource implements RunSource {
    /**
     * The maximum ratio of uncompressed to compressed size, which guards against ZIP bombs. Real runs have a ratio of
     * about 10.
     */
    private static final long MAX_COMPRESSION_RATIO = 300;

    private static final long MIN_EXPANSION_LIMIT_BYTES = 64L << 20;
    /** Matches a file that identifies a run; the unmatched prefix is the run folder. */
    private static final Pattern RUN_MARKER = Pattern.compile("(?<=^|/)(manifest|job|jmh|jmh/[^/]+)\\.json$");

    private final Path file;
    private final long maxExpandedBytes;
    private final ZipFile zip;
    /** Written only by {@link #scan}, before other threads have access. */
    private final Map<String, ZipEntry> entries = new HashMap<>();

    ZipRunSource(final Path file) throws IOException {
        this.file = file;
        this.maxExpandedBytes = Math.max(MIN_EXPANSION_LIMIT_BYTES, Files.size(file) * MAX_COMPRESSION_RATIO);
        this.zip = openZip(file);
    }

    private static ZipFile openZip(final Path file) throws IOException {
        try {
            return new ZipFile(file.toFile());
        } catch (final ZipException e) {
            // Windows Explorer writes names in an OEM code page.
            return new ZipFile(file.toFile(), Charset.forName("IBM437"));
        }
    }

    long maxExpandedBytes() {
        return maxExpandedBytes;
    }

    @Override
    public List<String> scan(final IgnoredEntries ignored, final RunMemoryBudget budget) throws IOException {
        try {
            final Map<String, ZipEntry> allEntries = index(ignored, budget);
            final String root = findRoot(allEntries.keySet());
            allEntries.forEach((name, entry) -> {
                if (name.startsWith(root) && RunFile.isConfined(name.substring(root.length()))) {
                    entries.put(name.substring(root.length()), entry);
                } else {
                    ignored.add(name, "outside the run");
                }
            });
            verify();
            return List.copyOf(entries.keySet());
        } catch (final IOException | RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    private Map<String, ZipEntry> index(final IgnoredEntries ignored, final RunMemoryBudget budget)
            throws ZipException {
        final Map<String, ZipEntry> allEntries = new HashMap<>();
        for (final Iterator<? extends ZipEntry> iterator = zip.entries().asIterator(); iterator.hasNext(); ) {
            final ZipEntry entry = iterator.next();
            // Windows PowerShell separates with backslashes.
            final String name = entry.getName().replace('\\', '/');
            budget.reserve(RunSource.indexBytes(name));
            if (!name.endsWith("/") && !ignored.addIfDesktopMetadata(name) && allEntries.put(name, entry) != null) {
                throw new ZipException("duplicate entry " + name);
            }
        }
        return allEntries;
    }

    /**
     * Returns the path prefix of the outermost run. Depending on the ZIP tool, entry names have no prefix, the name of
     * the run folder, or its whole path.
     */
    private String findRoot(final Set<String> names) {
        final TreeMap<Long, Set<String>> rootsByDepth = new TreeMap<>();
        for (final String name : names) {
            final Matcher marker = RUN_MARKER.matcher(name);
            if (marker.find()) {
                final String root = name.substring(0, marker.start());
                rootsByDepth
                        .computeIfAbsent(root.chars().filter(c -> c == '/').count(), depth -> new TreeSet<>())
                        .add(root);
            }
        }
        final Set<String> roots =
                rootsByDepth.isEmpty() ? Set.of("") : rootsByDepth.firstEntry().getValue();
        if (roots.size() > 1) {
            throw new ResultsException(
                    file, "contains " + roots.size() + " runs: unpack it, or pack each run separately");
        }
        return roots.iterator().next();
    }

    /** Reads every entry once, because {@link ZipFile} checks neither the CRC nor the declared size. */
    private void verify() throws IOException {
        long expandedBytes = 0;
        final byte[] buffer = new byte[1 << 16];
        for (final ZipEntry entry : entries.values()) {
            final long startBytes = expandedBytes;
            final CRC32 crc = new CRC32();
            try (InputStream in = new CheckedInputStream(zip.getInputStream(entry), crc)) {
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    expandedBytes += count;
                    if (expandedBytes > maxExpandedBytes) {
                        throw new ResultsException(
                                file,
                                "expands to more than " + MAX_COMPRESSION_RATIO
                                        + " times its size; if you trust this run, unpack it");
                    }
                }
            }
            if (entry.getCrc() != crc.getValue() || entry.getSize() != expandedBytes - startBytes) {
                throw new ZipException("wrong CRC or size of " + entry.getName());
            }
        }
    }

    @Override
    public InputStream open(final String name) throws IOException {
        return zip.getInputStream(entry(name));
    }

    @Override
    public long sizeBytes(final String name) throws IOException {
        return entry(name).getSize();
    }

    private ZipEntry entry(final String name) throws NoSuchFileException {
        final ZipEntry entry = entries.get(name);
        if (entry == null) {
            throw new NoSuchFileException(name);
        }
        return entry;
    }
}
