package io.fizeau.bench.common.settings;

import io.fizeau.transports.link.LinkControlServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The system properties of this JVM that benchmarks depend on. Immutable and thread-safe.
 *
 * @param classPath the class path, which child processes inherit.
 * @param javaHome the home directory of the running JVM.
 * @param notesFile the file in which a fork records its setup, such as CPUs and idle strategy, for the coordinator. From
 *     the property {@value #NOTES_PROPERTY}; empty if not requested.
 * @param linkSocket the control socket of the run's emulated link. From the property {@value #LINK_PROPERTY}; empty if there is none.
 */
public record BenchProperties(String classPath, Path javaHome, Optional<Path> notesFile, Optional<Path> linkSocket) {
    /** The property with the path of the notes file. */
    public static final String NOTES_PROPERTY = "fizeau.notes";

    /**
     * The property with the time limit of the adaptive warm-up. The adaptive warm-up requires at least two warm-up
     * iterations.
     */
    public static final String WARM_UP_LIMIT_MS_PROPERTY = "fizeau.warmUpLimitMs";

    /** The property with the time by which an open loop prolongs its last warm-up iteration. */
    public static final String WINDOW_OFFSET_MS_PROPERTY = "fizeau.windowOffsetMs";

    /** The property with the zero-based round of a fork, which decides the draws of an open loop, and the order of competing flows. */
    public static final String ROUND_PROPERTY = "fizeau.round";

    /** The property with the path of the emulated link's control socket. */
    public static final String LINK_PROPERTY = LinkControlServer.PROPERTY;

    /** The property with the network path to a server on another host, in the syntax of {@code --path}. */
    public static final String PATH_PROPERTY = "fizeau.path";

    /** The property with the free bytes in {@code /dev/shm} of the server's host, if that is another one. */
    public static final String SERVER_SHM_PROPERTY = "fizeau.serverShm";

    /** The property with the path of the converted trace that a fork replays. */
    public static final String REPLAY_PROPERTY = "fizeau.replay";

    /** The property with the path of the sample payload, for forks and servers. */
    public static final String PAYLOAD_PROPERTY = "fizeau.payload";

    /** The property with the path of the values of the request headers. */
    public static final String SECRETS_PROPERTY = "fizeau.secrets";

    /** Reads the properties of this JVM. */
    public static BenchProperties read() {
        return new BenchProperties(
                System.getProperty("java.class.path", ""),
                Path.of(System.getProperty("java.home", "")),
                path(NOTES_PROPERTY),
                path(LINK_PROPERTY));
    }

    /** Returns the time limit of the adaptive warm-up in this fork; zero if the warm-up is fixed. */
    public static Duration warmUpLimit() {
        return Duration.ofMillis(Long.getLong(WARM_UP_LIMIT_MS_PROPERTY, 0));
    }

    /** Returns the time by which an open loop in this fork prolongs its last warm-up iteration. */
    public static Duration windowOffset() {
        return Duration.ofMillis(Long.getLong(WINDOW_OFFSET_MS_PROPERTY, 0));
    }

    /** Returns the zero-based round of this fork; 0 if the run has no rounds. */
    public static int round() {
        return Integer.getInteger(ROUND_PROPERTY, 0);
    }

    /** Returns the text of {@link #PATH_PROPERTY}; empty if the path is unknown or emulated. */
    public static Optional<String> networkPath() {
        return Optional.ofNullable(System.getProperty(PATH_PROPERTY));
    }

    /** Returns the value of {@link #SERVER_SHM_PROPERTY}, or the largest long if it is unknown. */
    public static long serverShmBytes() {
        return Long.getLong(SERVER_SHM_PROPERTY, Long.MAX_VALUE);
    }

    /** Returns the converted trace, or empty if the run replays none. */
    public static Optional<Path> replayFile() {
        return path(REPLAY_PROPERTY);
    }

    /** Returns the sample payload, or empty if the run has none. */
    public static Optional<Path> payloadFile() {
        return path(PAYLOAD_PROPERTY);
    }

    /** Returns the file with the values of the request headers, if the run has any. */
    public static Optional<Path> secretsFile() {
        return path(SECRETS_PROPERTY);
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
