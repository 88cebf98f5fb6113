package io.fizeau.transports.keys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Key directories for tests, created lazily in temporary directories that are deleted on JVM exit. Thread-safe.
 *
 * <p>In a spec string: {@code "tls-nio?keys=" + TestKeys.directory()}.
 */
public final class TestKeys {
    private static final Map<String, Path> DIRECTORIES = new ConcurrentHashMap<>();

    private TestKeys() {}

    /** Returns the keys that both sides of a test share. */
    public static Path directory() {
        return getOrCreate("ours", CertificateValidity.DEFAULT);
    }

    /** Returns valid but untrusted keys. */
    public static Path foreign() {
        return getOrCreate("foreign", CertificateValidity.DEFAULT);
    }

    /** Returns keys with an expired certificate. */
    public static Path expired() {
        return getOrCreate("expired", new CertificateValidity(-10, 2));
    }

    /** Returns keys whose certificate is not valid yet. */
    public static Path notYetValid() {
        return getOrCreate("early", new CertificateValidity(10, 2));
    }

    /** Returns a copy of the given keys that trusts the shared test certificate. The trust is one-way. */
    public static Path trusting(final Path keys) {
        return DIRECTORIES.computeIfAbsent("trusting-" + keys.getFileName(), any -> {
            try {
                final Path copy = createTempDirectory().resolve(keys.getFileName());
                Files.createDirectory(copy, OwnerOnlyFiles.directoryAttribute());
                try (Stream<Path> files = Files.list(keys)) {
                    for (final Path file : files.toList()) {
                        Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
                    }
                }
                Files.copy(
                        directory().resolve(KeyFiles.CERTIFICATE_FILE),
                        copy.resolve(KeyFiles.PEERS_FILE),
                        StandardCopyOption.COPY_ATTRIBUTES);
                return copy;
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Path createTempDirectory() throws IOException {
        final Path root = Files.createTempDirectory("fizeau-keys");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteRecursively(root)));
        return root;
    }

    private static Path getOrCreate(final String name, final CertificateValidity validity) {
        return DIRECTORIES.computeIfAbsent(name, any -> {
            try {
                final Path directory = createTempDirectory().resolve(name);
                KeyDirectoryGenerator.generateIfAbsent(directory, validity);
                return directory;
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void deleteRecursively(final Path root) {
        try (Stream<Path> all = Files.walk(root)) {
            for (final Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
