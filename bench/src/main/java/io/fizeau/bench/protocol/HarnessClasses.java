package io.fizeau.bench.protocol;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Loads the classes of the harness that lie on a message's path, so that a cold start is not charged for them. Thread-safe. */
public final class HarnessClasses {
    /** The SPI with its adapters for plug-ins, and the echo protocol. */
    private static final Pattern ON_THE_PATH = Pattern.compile(
            "io/fizeau/(core/(callback|connection|layer|memory|message|poll|simple|transport)/|bench/protocol/(Control|Echo|Response|Sequence|Size))[\\w$]+\\.class");

    private static boolean isLoaded; // guarded by the class

    private HarnessClasses() {}

    /** Loads and initializes them once, which takes some tens of milliseconds. */
    public static synchronized void load() {
        if (isLoaded) {
            return;
        }
        isLoaded = true;
        try {
            for (final URI location :
                    new LinkedHashSet<>(List.of(location(Connection.class), location(HarnessClasses.class)))) {
                for (final String file : files(Path.of(location))) {
                    final String name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
                    Class.forName(name, true, HarnessClasses.class.getClassLoader());
                }
            }
        } catch (final IOException | URISyntaxException | ClassNotFoundException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "cannot load the harness's classes: " + e, e);
        }
    }

    private static URI location(final Class<?> type) throws URISyntaxException {
        return type.getProtectionDomain().getCodeSource().getLocation().toURI();
    }

    private static List<String> files(final Path location) throws IOException {
        if (Files.isDirectory(location)) {
            try (Stream<Path> files = Files.walk(location)) {
                return files.map(file -> location.relativize(file).toString())
                        .filter(ON_THE_PATH.asMatchPredicate())
                        .toList();
            }
        }
        try (ZipFile jar = new ZipFile(location.toFile())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(ON_THE_PATH.asMatchPredicate())
                    .toList();
        }
    }
}
