package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/**
 * The content hash of a class path: SHA-256 over the name and the CRC-32 of each of its files. It ignores
 * locations, timestamps and Maven's metadata, so two builds of the same sources have the same hash. Stateless.
 */
public final class CodeHash {
    private CodeHash() {}

    /** Returns the hash in hexadecimal, or throws a {@link TransportException} if a jar or directory is unreadable. */
    public static String of(final List<List<Path>> classPaths) {
        final MessageDigest digest = BuildInfo.sha256();
        for (final List<Path> classPath : classPaths) {
            final Map<String, Long> checksums = checksums(classPath);
            checksums
                    .keySet()
                    .removeIf(name -> name.startsWith("META-INF/maven/") || name.equals("META-INF/MANIFEST.MF"));
            digest.update(checksums.toString().getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns the CRC-32 of each file of a class path, by name. Fails like {@link #of}. */
    public static Map<String, Long> checksums(final List<Path> classPath) {
        final Map<String, Long> checksums = new TreeMap<>();
        for (final Path root : classPath) {
            try {
                addChecksums(root, checksums);
            } catch (final IOException e) {
                throw TransportException.badRequest(root + " cannot be read: " + e.getMessage(), e);
            }
        }
        return checksums;
    }

    static long checksum(final Path file) throws IOException {
        final CRC32 crc = new CRC32();
        crc.update(Files.readAllBytes(file));
        return crc.getValue();
    }

    private static void addChecksums(final Path root, final Map<String, Long> checksums) throws IOException {
        if (Files.isRegularFile(root)) {
            try (ZipFile jar = new ZipFile(root.toFile())) {
                jar.stream()
                        .filter(entry -> !entry.isDirectory())
                        .forEach(entry -> checksums.merge(entry.getName(), entry.getCrc(), CodeHash::combine));
            }
        } else if (Files.isDirectory(root)) {
            try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                for (final Path file : files.filter(Files::isRegularFile).toList()) {
                    checksums.merge(root.relativize(file).toString(), checksum(file), CodeHash::combine);
                }
            }
        }
    }

    /** Several roots can have a file of one name, such as a service file. Their order matters. */
    private static long combine(final long first, final long second) {
        return 31 * first + second;
    }
}
