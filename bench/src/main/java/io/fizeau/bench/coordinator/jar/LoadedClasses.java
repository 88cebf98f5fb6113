package io.fizeau.bench.coordinator.jar;

import io.fizeau.results.run.JarRows;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds out which of a variant's replacement libraries a fork used, from the JVM's class loading log. Stateless. */
final class LoadedClasses {
    private static final String OPTION_PREFIX = "-Xlog:class+load=info:file=";
    private static final String OPTION_SUFFIX = ":none:filecount=0";
    private static final Pattern LINE = Pattern.compile("\\S+ source: file:(.*)");

    /** The files that the build of an uber-jar drops or merges. */
    private static final Pattern METADATA =
            Pattern.compile("META-INF/(?!native/).*|.*module-info.class|LICENSE.*|NOTICE.*");

    private LoadedClasses() {}

    /** Returns the JVM option that writes the log into a fork's directory. */
    static String jvmOption(final Path directory) {
        return OPTION_PREFIX + log(directory) + OPTION_SUFFIX;
    }

    private static Path log(final Path directory) {
        return directory.resolve("classes");
    }

    /** Returns the fork's note with the libraries that it used and that differ from the jar's own. */
    static Map<String, String> notes(final Path directory, final JarVariant variant) throws IOException {
        if (variant.libraries().isEmpty()) {
            return Map.of();
        }
        final Set<Path> sources = new HashSet<>();
        for (final String line : AgentWorkspace.lines(log(directory))) {
            final Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                sources.add(Path.of(URLDecoder.decode(matcher.group(1).replace("+", "%2B"), StandardCharsets.UTF_8)));
            }
        }
        final StringJoiner usedLibraries = new StringJoiner(" ");
        for (final Path library : variant.libraries()) {
            if (hasEffect(library, variant.jar(), sources.contains(library.toRealPath()))) {
                usedLibraries.add(String.valueOf(library.getFileName()));
            }
        }
        return Map.of(JarRows.LIBRARIES_NOTE, usedLibraries.toString());
    }

    /** Compares all files, because a release may change only its native code. A library without classes counts as used. */
    private static boolean hasEffect(final Path library, final Path jar, final boolean isLoaded) throws IOException {
        try (ZipFile replacement = new ZipFile(library.toFile());
                ZipFile original = new ZipFile(jar.toFile())) {
            boolean hasClasses = false;
            boolean differs = false;
            for (final ZipEntry entry : Collections.list(replacement.entries())) {
                if (!entry.isDirectory() && !METADATA.matcher(entry.getName()).matches()) {
                    final ZipEntry replaced = original.getEntry(entry.getName());
                    hasClasses |= entry.getName().endsWith(".class");
                    differs |= replaced == null || replaced.getCrc() != entry.getCrc();
                }
            }
            return differs && (isLoaded || !hasClasses);
        }
    }

    /** Returns whether a JVM option is that of {@link #jvmOption}. */
    static boolean isOwnOption(final String option) {
        return option.startsWith(OPTION_PREFIX) && option.endsWith(OPTION_SUFFIX);
    }
}
