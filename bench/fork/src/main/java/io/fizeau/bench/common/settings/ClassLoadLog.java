package io.fizeau.bench.common.settings;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What HotSpot has logged about the classes of some processes. Immutable.
 *
 * @param loadedClasses the binary names in the order of loading, once for each class loader that defined the class.
 * @param usedSources the jars and directories with an initialized class. The verifier also loads classes whose code never runs.
 */
public record ClassLoadLog(List<String> loadedClasses, Set<Path> usedSources) {
    private static final String OPTION_PREFIX = "-Xlog:class+load=info,class+init=info:file=";
    private static final String OPTION_SUFFIX = ":none:filecount=0";
    private static final String LOG_SUFFIX = ".classes";
    private static final Pattern LOADED = Pattern.compile("^(.+?) source: (file:)?(.*)", Pattern.MULTILINE);
    private static final Pattern INITIALIZED = Pattern.compile(" Initializing '([^']+)'");

    /** Copies the collections. */
    public ClassLoadLog {
        loadedClasses = List.copyOf(loadedClasses);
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

    /** Reads the logs in a directory. The result is empty if it has none. */
    public static ClassLoadLog read(final Path directory) throws IOException {
        return read(directory, "*");
    }

    /** Reads only the log of one process. */
    public static ClassLoadLog read(final Path directory, final long pid) throws IOException {
        return read(directory, Long.toString(pid));
    }

    private static ClassLoadLog read(final Path directory, final String pidGlob) throws IOException {
        final List<String> classes = new ArrayList<>();
        final Set<Path> sources = new HashSet<>();
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, pidGlob + LOG_SUFFIX)) {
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
