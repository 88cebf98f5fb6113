package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.util.Utils;

/**
 * The class data sharing (CDS) archive of this build and JDK, from which the coordinator, forks and servers start faster. The
 * launcher chooses its location, and the first run creates it. Immutable.
 *
 * @param classPath the class path of this build.
 */
record CdsArchive(Path file, String classPath) {
    /** By name, to avoid a dependency cycle with {@code cli}. */
    private static final String TRAINING_CLASS = "io.fizeau.bench.coordinator.cli.CdsTraining";

    /** Makes a JVM fail at once if it cannot use an archive. */
    private static final String REQUIRE_SHARING = "-Xshare:on";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Returns whether the archive exists, and belongs to this build and JDK. */
    boolean isCurrent() {
        return isAcceptedBy(Utils.getCurrentJvm(), BenchmarkJvm.flags(), classPath);
    }

    /** Returns whether a JVM can use the archive. Another JDK, build or size of object references cannot. */
    boolean isAcceptedBy(final String java, final List<String> options, final String otherClassPath) {
        if (!Files.exists(file)
                || options.stream()
                        .anyMatch(option -> option.startsWith("-Xshare") || BenchmarkJvm.isCdsFlag(option))) {
            return false;
        }
        final List<String> arguments = new ArrayList<>(options);
        arguments.addAll(BenchmarkJvm.cdsFlags(file));
        arguments.addAll(List.of(REQUIRE_SHARING, "-cp", otherClassPath, "-version"));
        return succeeds(java, arguments);
    }

    /** Replaces the archive, which takes a few seconds. After a failure, the JVMs only start more slowly. */
    void create() {
        // A JVM crashes on a truncated archive, so the file appears atomically.
        final Path partial = file.resolveSibling(UUID.randomUUID() + ".tmp");
        final List<String> arguments = new ArrayList<>(BenchmarkJvm.flags());
        arguments.addAll(List.of(
                REQUIRE_SHARING,
                "-XX:TieredStopAtLevel=1",
                "-XX:ArchiveClassesAtExit=" + partial,
                "-Djmh.ignoreLock=true",
                "-cp",
                classPath,
                TRAINING_CLASS));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.createFile(partial);
            if (succeeds(Utils.getCurrentJvm(), arguments) && Files.size(partial) > 0) {
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            }
            Files.deleteIfExists(partial);
        } catch (final IOException ignored) {
            // The directory is read-only or full.
        }
    }

    private static boolean succeeds(final String java, final List<String> arguments) {
        final ProcessBuilder builder =
                new ProcessBuilder(java).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(arguments);
        try {
            final Process process = builder.start();
            try {
                return process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
            } finally {
                process.destroyForcibly();
            }
        } catch (final IOException e) {
            return false;
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }
}
