package io.fizeau.results.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parts of a run that the reader ignores, summarized in one line per reason. Thread-safe. */
final class IgnoredEntries {
    private static final int MAX_LISTED = 5;
    private static final Pattern DESKTOP_METADATA = Pattern.compile("(^|/)(__MACOSX/|\\._|\\.DS_Store$|Thumbs\\.db$)");

    private final Map<String, Set<String>> namesByReason = new TreeMap<>();

    synchronized void add(final String name, final String reason) {
        namesByReason.computeIfAbsent(reason, key -> new TreeSet<>()).add(name);
    }

    /**
     * Ignores a file if it is macOS or Windows desktop metadata, such as {@code .DS_Store}. Returns whether the file
     * was ignored.
     */
    boolean addIfDesktopMetadata(final String name) {
        final boolean isMetadata = DESKTOP_METADATA.matcher(name).find();
        if (isMetadata) {
            add(name, "desktop metadata");
        }
        return isMetadata;
    }

    synchronized List<String> lines() {
        final List<String> lines = new ArrayList<>();
        namesByReason.forEach((reason, names) -> lines.add("ignored "
                + names.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "")
                + " (" + reason + ")"));
        return lines;
    }
}
