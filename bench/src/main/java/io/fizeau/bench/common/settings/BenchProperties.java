package io.fizeau.bench.common.settings;

import io.fizeau.transports.link.LinkControl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What this JVM was started with, as far as the benchmarks go by it. Immutable and thread-safe.
 *
 * @param classPath the class path, which a child gets too.
 * @param javaHome where the running Java is.
 * @param notes where a fork notes how it was set up (which processors, which waiting), for whoever drives JMH to read after it
 *     ended; from the property {@value #NOTES}. Empty if nobody wants to know.
 * @param link where the bad link of the run answers, from the property {@value #LINK}. Empty if there is none.
 */
public record BenchProperties(String classPath, Path javaHome, Optional<Path> notes, Optional<Path> link) {
    /** The property with the path of the notes file. */
    public static final String NOTES = "fizeau.notes";

    /** The property with the time limit of the adaptive warm-up. It requires at least two warm-up iterations. */
    public static final String WARM_UP_LIMIT_MS = "fizeau.warmUpLimitMs";

    /** The property with the path of the socket at which the link answers. */
    public static final String LINK = LinkControl.PROPERTY;

    /**
     * From the properties of this JVM.
     *
     * @return the record.
     */
    public static BenchProperties read() {
        return new BenchProperties(
                System.getProperty("java.class.path", ""),
                Path.of(System.getProperty("java.home", "")),
                path(NOTES),
                path(LINK));
    }

    /** Returns the time limit of the adaptive warm-up in this fork; zero if the warm-up is fixed. */
    public static Duration warmUpLimit() {
        return Duration.ofMillis(Long.getLong(WARM_UP_LIMIT_MS, 0));
    }

    private static Optional<Path> path(final String property) {
        return Optional.ofNullable(System.getProperty(property))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
    }
}
