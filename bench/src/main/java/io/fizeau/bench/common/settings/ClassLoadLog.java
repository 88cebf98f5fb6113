package io.fizeau.bench.common.settings;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What HotSpot has logged about the classes of some processes. Immutable.
 *
 * @param loadedClasses the binary names of the classes that any class loader has loaded.
 * @param usedSources the jars and directories with an initialized class. The verifier also loads classes whose code never runs.
 */
public record ClassLoadLog(Set<String> loadedClasses, Set<Path> usedSources) {
    private static final String OPTION_PREFIX = "-Xlog:class+load=info,class+init=info:file=";
    private static final String OPTION_SUFFIX = ":none:filecount=0";
    private static final String LOG_SUFFIX = ".classes";
    private static final Pattern LOADED = Pattern.compile("^(\\S+) source: (file:)?(.*)", Pattern.MULTILINE);
    private static final Pattern INITIALIZED = Pattern.compile(" Initializing '([^']+)'");

    /** Copies the sets. */
    public ClassLoadLog {
        loadedClasses = Set.copyOf(loadedClasses);
        usedSources = Set.copyOf(usedSources);
    }

    /** Returns the JVM option with which each process logs its classes into a directory. */
    public static String jvmOption(final Path directory) {
        return OPTION_PREFIX + directory.resolve("%p" + LOG_SUFFIX) + OPTION_SUFFIX;
    }

    /** Returns whether a JVM option is a {@link #jvmOption}. */
    public static boolean isOwnOption(final String option) {
        return option.startsWith(OPTION_PREFIX) && option.endsWith(LOG_SUFFIX + OPTION_SUFFIX);
    }

    /** Reads the logs in a directory. Both sets are empty if it has none. */
    public static ClassLoadLog read(final Path directory) throws IOException {
        final Set<String> classes = new HashSet<>();
        final Set<Path> sources = new HashSet<>();
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, '*' + LOG_SUFFIX)) {
            for (final Path log : logs) {
                final String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
                final Set<String> initialized = INITIALIZED
                        .matcher(text)
                        .results()
                        .map(match -> match.group(1).replace('/', '.'))
                        .collect(Collectors.toSet());
                for (final MatchResult loaded : LOADED.matcher(text).results().toList()) {
                    classes.add(loaded.group(1));
                    if (loaded.group(2) != null && initialized.contains(loaded.group(1))) {
                        sources.add(Path.of(
                                URLDecoder.decode(loaded.group(3).replace("+", "%2B"), StandardCharsets.UTF_8)));
                    }
                }
            }
        }
        return new ClassLoadLog(classes, sources);
    }
}
