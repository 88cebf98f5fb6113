package io.fizeau.core.tck.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A snapshot of the resources of this process. Descriptors and files come from {@code /proc/self}, and are empty on
 * systems without it.
 *
 * @param threads the live threads.
 * @param descriptors the number of open file descriptors.
 * @param files the open or mapped files.
 */
public record ResourceSnapshot(Set<Thread> threads, int descriptors, Set<Path> files) {
    private static final Path PROC = Path.of("/proc");
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path MAPS = Path.of("/proc/self/maps");

    /** Takes a snapshot. */
    public static ResourceSnapshot take() {
        final Set<Path> files = new HashSet<>();
        int descriptors = 0;
        try {
            if (Files.isDirectory(DESCRIPTORS)) {
                descriptors = addOpen(files);
                addMapped(files);
            }
        } catch (final IOException expected) {
            // Not available on this system.
        }
        return new ResourceSnapshot(Thread.getAllStackTraces().keySet(), descriptors, files);
    }

    /** Returns the names of the live threads that are not in this snapshot. */
    public Set<String> newThreads() {
        final Set<String> names = new TreeSet<>();
        for (final Thread thread : Thread.getAllStackTraces().keySet()) {
            // The JDK keeps the threads that waited for child processes in a pool.
            if (!threads.contains(thread) && !thread.getName().startsWith("process reaper")) {
                names.add(thread.getName());
            }
        }
        return names;
    }

    /** Returns the files that are in this snapshot, are not in an earlier one, and still exist. */
    public Set<Path> remainingFilesSince(final ResourceSnapshot before) {
        final Set<Path> remaining = new TreeSet<>();
        for (final Path file : files) {
            // The JVM periodically reads its cgroup limits.
            final boolean isPseudoFile = file.startsWith("/sys") || file.startsWith("/proc");
            if (!isPseudoFile && !before.files.contains(file) && Files.exists(file)) {
                remaining.add(file);
            }
        }
        return remaining;
    }

    private static int addOpen(final Set<Path> files) throws IOException {
        int count = 0;
        try (Stream<Path> descriptors = Files.list(DESCRIPTORS)) {
            for (final Path descriptor : descriptors.toList()) {
                count++;
                try {
                    final Path target = Files.readSymbolicLink(descriptor);
                    // Files under /proc cannot leak, so they count only as descriptors.
                    if (target.isAbsolute() && !target.startsWith(PROC) && Files.isRegularFile(target)) {
                        files.add(target);
                    }
                } catch (final IOException expected) {
                    // The descriptor of the listing itself.
                }
            }
        }
        return count;
    }

    private static void addMapped(final Set<Path> files) throws IOException {
        for (final String line : Files.readAllLines(MAPS)) {
            final int start = line.indexOf('/');
            if (start > 0) {
                final Path file = Path.of(line.substring(start));
                if (Files.isRegularFile(file)) {
                    files.add(file);
                }
            }
        }
    }
}
