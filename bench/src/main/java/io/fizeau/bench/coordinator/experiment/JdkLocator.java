package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.core.error.TransportException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.util.Utils;

/** Finds the {@code java} executable for a path or a feature version. */
public final class JdkLocator {
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d+)");

    private JdkLocator() {}

    /** Returns the executable of forks that name none: the user's default, even if the launcher found it too old for this process. */
    public static String defaultExecutable() {
        return BenchProperties.defaultJava().map(Path::toString).orElseGet(Utils::getCurrentJvm);
    }

    /** Returns a text that changes with the JDK that builds the user's code: that of the forks, or that of {@code JAVA_HOME}. */
    public static String defaultIdentity() {
        return Stream.concat(
                        Stream.of(homeOf(Path.of(defaultExecutable()))),
                        Stream.ofNullable(System.getenv("JAVA_HOME")).map(Path::of))
                .map(home -> home + "\n" + release(home))
                .collect(Collectors.joining());
    }

    /** Returns whether a value is a feature version such as {@code 25}, and not a path. */
    static boolean isVersion(final String value) {
        return value.matches("\\d{1,3}");
    }

    /**
     * Returns the absolute path of an executable, which need not exist on this host.
     *
     * @param value an executable, a JDK's directory, or the feature version of an installed JDK. If it is empty, an
     *     empty string is returned.
     * @throws TransportException if no JDK of the version is installed.
     */
    public static String executable(final String value) {
        if (value.isEmpty()) {
            return value;
        }
        final Path path =
                isVersion(value) ? home(value) : Path.of(value).toAbsolutePath().normalize();
        return (Files.isDirectory(path) ? path.resolve("bin/java") : path).toString();
    }

    private static Path home(final String version) {
        final String userHome = System.getProperty("user.home");
        final List<Path> homes = new ArrayList<>();
        BenchProperties.defaultJava().ifPresent(java -> homes.add(homeOf(java)));
        homes.add(Path.of(System.getProperty("java.home")));
        new TreeMap<>(System.getenv()).forEach((name, value) -> {
            if (name.matches("JAVA_HOME(_[0-9][0-9A-Z_]*)?") && !value.isEmpty()) {
                homes.add(Path.of(value).toAbsolutePath());
            }
        });
        for (final String parent : List.of(
                "/usr/lib/jvm",
                "/Library/Java/JavaVirtualMachines",
                userHome + "/.sdkman/candidates/java",
                userHome + "/.jdks")) {
            Stream.ofNullable(new File(parent).listFiles())
                    .flatMap(Stream::of)
                    .map(File::toPath)
                    .sorted()
                    .forEach(jdk -> homes.addAll(List.of(jdk, jdk.resolve("Contents/Home"))));
        }
        final Map<String, Path> homesByVersion = new TreeMap<>();
        homes.forEach(home -> version(home).ifPresent(homeVersion -> homesByVersion.putIfAbsent(homeVersion, home)));
        final Path home = homesByVersion.get(version);
        if (home == null) {
            throw TransportException.badRequest("no JDK " + version + " was found (installed: "
                    + String.join(", ", homesByVersion.keySet()) + "): install it, or give its path");
        }
        return home;
    }

    private static Path homeOf(final Path executable) {
        return executable.resolveSibling("..").normalize();
    }

    private static Optional<String> version(final Path home) {
        return VERSION.matcher(release(home)).results().findFirst().map(match -> match.group(1));
    }

    /** Returns the file in which a JDK describes itself; empty if there is none. */
    private static String release(final Path home) {
        try {
            return Files.readString(home.resolve("release"));
        } catch (final IOException e) {
            return "";
        }
    }
}
