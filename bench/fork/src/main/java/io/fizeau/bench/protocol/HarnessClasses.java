package io.fizeau.bench.protocol;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prepares Fizeau's own classes on a message's path, so that a cold start is not charged for them. These are the SPI, the echo
 * protocol, and the code of the built-in transports and layers. The libraries under them stay cold, as does a user's plug-in. So
 * a class that uses a library is only loaded, and one that extends a library's type is left alone. Thread-safe.
 */
public final class HarnessClasses {
    private static final Pattern ON_THE_PATH =
            Pattern.compile("io/fizeau/(core|transports(?!/link/)|plugins|bench/protocol)/[\\w/$]+\\.class");

    /** The types that no transport is charged for. The JDK's TLS and HTTP are libraries like any other. */
    private static final Pattern NO_LIBRARY =
            Pattern.compile("(io/fizeau|org/agrona|jdk/net|java(?!/security|/net/http))/.+");

    private static final String JDK_SOCKETS = "java/net/";

    private static boolean isLoaded; // guarded by the class

    private HarnessClasses() {}

    /** Prepares them once, which takes a few tenths of a second. */
    public static synchronized void load() {
        if (isLoaded) {
            return;
        }
        isLoaded = true;
        try {
            for (final Map.Entry<Path, ClassLoader> source : sources().entrySet()) {
                load(read(source.getKey()), source.getValue());
            }
            Stream.of(IdleMode.values()).forEach(IdleMode::newStrategy);
        } catch (final IOException | URISyntaxException | ClassNotFoundException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "cannot load the harness's classes: " + e, e);
        }
    }

    private static void load(final Map<String, ClassFileTypes> classes, final ClassLoader loader)
            throws ClassNotFoundException {
        final Set<String> libraryExtensions = classes.keySet().stream()
                .filter(name -> hierarchy(name, classes).stream()
                        .flatMap(type -> type.supertypes().stream())
                        .anyMatch(type -> isLibrary(type) || type.startsWith(JDK_SOCKETS)))
                .collect(Collectors.toSet());
        for (final String name : classes.keySet()) {
            if (!libraryExtensions.contains(name)) {
                // Initialization runs the verifier, which may load any type that the class uses.
                final boolean initializes = hierarchy(name, classes).stream()
                        .flatMap(type -> type.usedTypes().stream())
                        .noneMatch(type -> isLibrary(type) || libraryExtensions.contains(type));
                Class.forName(name.replace('/', '.'), initializes, loader);
            }
        }
    }

    private static boolean isLibrary(final String type) {
        return !NO_LIBRARY.matcher(type).matches();
    }

    /** Returns a class and all its supertypes, as far as they are among the given ones. */
    private static List<ClassFileTypes> hierarchy(final String name, final Map<String, ClassFileTypes> classes) {
        final List<ClassFileTypes> hierarchy = new ArrayList<>();
        final ClassFileTypes type = classes.get(name);
        if (type != null) {
            hierarchy.add(type);
            type.supertypes().forEach(supertype -> hierarchy.addAll(hierarchy(supertype, classes)));
        }
        return hierarchy;
    }

    /** Returns the jars or directories of the harness and of the installed transports. */
    private static Map<Path, ClassLoader> sources() throws URISyntaxException {
        final List<Class<?>> types = new ArrayList<>(List.of(Connection.class, HarnessClasses.class));
        Transports.installed().transports().values().forEach(transport -> types.add(transport.getClass()));
        final Map<Path, ClassLoader> sources = new LinkedHashMap<>();
        for (final Class<?> type : types) {
            if (ON_THE_PATH.matcher(type.getName().replace('.', '/') + ".class").matches()) {
                sources.putIfAbsent(
                        Path.of(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI()),
                        type.getClassLoader());
            }
        }
        return sources;
    }

    private static Map<String, ClassFileTypes> read(final Path source) throws IOException {
        final Map<String, ClassFileTypes> classes = new TreeMap<>();
        if (Files.isDirectory(source)) {
            try (Stream<Path> files = Files.walk(source)) {
                for (final Path file : files.toList()) {
                    if (ON_THE_PATH.matcher(source.relativize(file).toString()).matches()) {
                        add(Files.newInputStream(file), classes);
                    }
                }
            }
        } else {
            try (ZipFile jar = new ZipFile(source.toFile())) {
                for (final ZipEntry entry : Collections.list(jar.entries())) {
                    if (ON_THE_PATH.matcher(entry.getName()).matches()) {
                        add(jar.getInputStream(entry), classes);
                    }
                }
            }
        }
        return classes;
    }

    private static void add(final InputStream file, final Map<String, ClassFileTypes> classes) throws IOException {
        try (file) {
            final ClassFileTypes type = ClassFileTypes.parse(file.readAllBytes());
            classes.put(type.name(), type);
        }
    }
}
