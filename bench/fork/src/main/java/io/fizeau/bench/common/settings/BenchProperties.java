package io.fizeau.bench.common.settings;

import io.fizeau.transports.link.HarnessProperty;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The system properties of this JVM that benchmarks depend on. Immutable and thread-safe.
 *
 * @param classPath the class path, which child processes inherit.
 * @param javaHome the home directory of the running JVM.
 * @param notesFile the file in which a fork records its setup, such as CPUs and idle strategy, for the coordinator. Empty if not requested.
 * @param linkSocket the control socket of the run's emulated link; empty if there is none.
 */
public record BenchProperties(String classPath, Path javaHome, Optional<Path> notesFile, Optional<Path> linkSocket) {

    /** Reads the properties of this JVM. */
    public static BenchProperties read() {
        return new BenchProperties(
                System.getProperty("java.class.path", ""),
                Path.of(System.getProperty("java.home", "")),
                path(HarnessProperty.NOTES.key()),
                path(HarnessProperty.LINK.key()));
    }

    /** Returns the time limit of the adaptive warm-up in this fork; zero if the warm-up is fixed. */
    public static Duration warmUpLimit() {
        return Duration.ofMillis(Long.getLong(HarnessProperty.WARM_UP_LIMIT_MS.key(), 0));
    }

    /** Returns the time by which an open loop in this fork prolongs its last warm-up iteration. */
    public static Duration windowOffset() {
        return Duration.ofMillis(Long.getLong(HarnessProperty.WINDOW_OFFSET_MS.key(), 0));
    }

    /** Returns the zero-based round of this fork; 0 if the run has no rounds. */
    public static int round() {
        return Integer.getInteger(HarnessProperty.ROUND.key(), 0);
    }

    /** Returns the text of {@link HarnessProperty#PATH}; empty if the path is unknown or emulated. */
    public static Optional<String> networkPath() {
        return Optional.ofNullable(System.getProperty(HarnessProperty.PATH.key()));
    }

    /** Returns the value of {@link HarnessProperty#SERVER_SHM}, or the largest long if it is unknown. */
    public static long serverShmBytes() {
        return Long.getLong(HarnessProperty.SERVER_SHM.key(), Long.MAX_VALUE);
    }

    /** Returns the converted trace, or empty if the run replays none. */
    public static Optional<Path> replayFile() {
        return path(HarnessProperty.REPLAY.key());
    }

    /** Returns the sample payload, or empty if the run has none. */
    public static Optional<Path> payloadFile() {
        return path(HarnessProperty.PAYLOAD.key());
    }

    /** Returns the file with the values of the request headers, if the run has any. */
    public static Optional<Path> secretsFile() {
        return path(HarnessProperty.SECRETS.key());
    }

    /** Returns the directory with the requests of a sweep, if this fork is that of a warm search. */
    public static Optional<Path> stepDirectory() {
        return path(HarnessProperty.STEPS.key());
    }

    /** Returns the user's default {@code java}, if the launcher has started this process with a newer one. */
    public static Optional<Path> defaultJava() {
        return path("fizeau.defaultJava");
    }

    /** Returns where the launcher keeps the CDS archive, which may not exist yet; empty without the launcher. */
    public static Optional<Path> cdsArchive() {
        return path("fizeau.cds");
    }

    private static Optional<Path> path(final String property) {
        return Optional.ofNullable(System.getProperty(property))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
    }
}
