package io.fizeau.core.host;

/** The directory that replaces a small {@code /dev/shm}. By default there is none, because writeback to a disk adds latency. Stateless. */
public final class SharedMemoryFallback {
    private static final String PROPERTY = "fizeau.diskFallback";

    /** The JVM option that allows the temporary directory, for a benchmark whose result does not depend on writeback. */
    public static final String JVM_OPTION = "-D" + PROPERTY + "=true";

    private SharedMemoryFallback() {}

    /** Returns {@code FIZEAU_AERON_FALLBACK_DIR}, or else the temporary directory if it is allowed, or else an empty string. */
    public static String directory() {
        return System.getenv()
                .getOrDefault(
                        "FIZEAU_AERON_FALLBACK_DIR",
                        Boolean.getBoolean(PROPERTY) ? System.getProperty("java.io.tmpdir") : "");
    }
}
