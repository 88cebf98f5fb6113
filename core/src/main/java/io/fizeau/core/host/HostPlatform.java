package io.fizeau.core.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/**
 * The operating system services that differ between platforms. Code that needs {@code /proc}, {@code /sys} or a Linux
 * system call asks here first. Thread-safe.
 */
public enum HostPlatform {
    /** Linux, with {@code /proc} and {@code /sys}. */
    LINUX("/") {
        @Override
        public UserPrincipal currentUser() throws IOException {
            return Files.getOwner(Path.of("/proc/self"));
        }
    },
    /** Any other POSIX system, such as macOS. It has no CPU affinity, stall detection or kernel counters. */
    PORTABLE("/nonexistent") {
        @Override
        public UserPrincipal currentUser() throws IOException {
            // user.name can be overridden, and a user without a passwd entry has no name.
            final Path file = Files.createTempFile("fizeau-owner", null);
            try {
                return Files.getOwner(file);
            } finally {
                Files.delete(file);
            }
        }
    };

    /** The environment variable whose value {@code portable} selects {@link #PORTABLE} on Linux, for tests. */
    public static final String VARIABLE = "FIZEAU_PLATFORM";

    private static final HostPlatform CURRENT =
            "Linux".equals(System.getProperty("os.name")) && !"portable".equals(System.getenv(VARIABLE))
                    ? LINUX
                    : PORTABLE;

    private final String root;

    HostPlatform(final String root) {
        this.root = root;
    }

    /** Returns the platform of this process. */
    public static HostPlatform current() {
        return CURRENT;
    }

    /** Returns whether this process may use Linux system calls, {@code /proc} and {@code /sys}. */
    public static boolean isLinux() {
        return CURRENT == LINUX;
    }

    /** Returns the reader of {@code /proc} and {@code /sys}. On other platforms, it reports every file as unavailable. */
    public HostFiles files() {
        return new HostFiles(Path.of(root));
    }

    /**
     * Returns the effective user of this process. Blocks on file I/O.
     *
     * @throws IOException if the user cannot be determined.
     */
    public abstract UserPrincipal currentUser() throws IOException;
}
