package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.coordinator.runfolder.GitIgnore;
import io.fizeau.results.file.ScratchDirectory;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The transfer of run folders from a remote client, as a ZIP stream. The receiver does not trust the stream: it creates
 * only regular files, only in new run folders, and only up to a size limit.
 */
final class RunTransfer {
    private static final long MAX_BYTES = 16L << 30;
    private static final int MAX_ENTRIES = 500_000;

    /** A file in a run folder. No segment starts with a dot, which excludes {@code ..} and {@code .git}. */
    private static final Pattern ENTRY = Pattern.compile("\\d{8}T\\d{6}Z-[\\w.-]+(/\\w[\\w.-]*){1,5}");

    private RunTransfer() {}

    /** Writes the regular files under the directory {@code args[0]}, if it exists, to the new file {@code args[1]}. */
    public static void main(final String[] args) throws IOException {
        final Path root = Path.of(args[0]);
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(
                        Files.newOutputStream(Path.of(args[1]), StandardOpenOption.CREATE_NEW)));
                Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(root.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
    }

    /**
     * Runs a script that prints the ZIP stream, and returns the new run folders in {@code outputDirectory}, sorted by
     * name. If the stream is rejected or the script fails, no run folder is created.
     */
    static List<Path> fetch(final HostShell host, final String script, final Path outputDirectory) throws IOException {
        if (!Files.isDirectory(outputDirectory)) {
            GitIgnore.createDirectories(outputDirectory);
        }
        final Path stagingDirectory = ScratchDirectory.create(outputDirectory, ".transfer-");
        try {
            final long maxBytes =
                    Math.min(MAX_BYTES, Files.getFileStore(stagingDirectory).getUsableSpace() / 2);
            final List<Path> runs = new ArrayList<>();
            for (final String name : host.read(script, in -> extract(in, stagingDirectory, maxBytes))) {
                Path target = outputDirectory.resolve(name);
                for (int suffix = 2; Files.exists(target, LinkOption.NOFOLLOW_LINKS); suffix++) {
                    target = outputDirectory.resolve(name + '-' + suffix);
                }
                runs.add(Files.move(stagingDirectory.resolve(name), target));
            }
            return runs;
        } finally {
            ScratchDirectory.delete(stagingDirectory);
        }
    }

    /** Extracts into an empty directory and returns the names of the runs. Drops HTML, which can contain scripts. */
    static Set<String> extract(final InputStream in, final Path directory, final long maxBytes) throws IOException {
        final Set<String> runs = new TreeSet<>();
        final ZipInputStream zip = new ZipInputStream(in);
        final byte[] buffer = new byte[64 << 10];
        long totalBytes = 0;
        int entryCount = 0;
        try {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                final String name = entry.getName();
                if (!ENTRY.matcher(name).matches()) {
                    throw new IOException("unexpected ZIP entry, not a file of a run folder: " + name);
                }
                final Path relativePath = Path.of(name);
                final Path file = directory.resolve(relativePath);
                final Path parent = Objects.requireNonNull(file.getParent());
                entryCount += Files.isDirectory(parent) ? 1 : relativePath.getNameCount();
                if (entryCount > MAX_ENTRIES) {
                    throw new IOException("the results exceed the limit of " + MAX_ENTRIES + " files");
                }
                Files.createDirectories(parent);
                runs.add(relativePath.getName(0).toString());
                try (OutputStream fileOut = name.matches("(?i).*\\.html?")
                        ? OutputStream.nullOutputStream()
                        : Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                    for (int bytesRead = zip.read(buffer); bytesRead >= 0; bytesRead = zip.read(buffer)) {
                        totalBytes += bytesRead;
                        if (totalBytes > maxBytes) {
                            throw new IOException("the results exceed the limit of " + maxBytes + " bytes");
                        }
                        fileOut.write(buffer, 0, bytesRead);
                    }
                }
            }
        } catch (final IllegalArgumentException e) {
            throw new IOException("malformed ZIP entry", e);
        }
        in.transferTo(OutputStream.nullOutputStream()); // the central directory
        return runs;
    }
}
