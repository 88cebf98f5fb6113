package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * Another build of the benchmarks, as a jar. Immutable.
 *
 * @param name the user's name for the build.
 * @param jar its {@code benchmarks.jar}.
 * @param buildInfo its identity.
 * @param benchmarks its JMH benchmark list, by fully qualified name.
 */
public record ExternalBuild(String name, Path jar, BuildInfo buildInfo, Map<String, BenchmarkListEntry> benchmarks) {

    private static final String JMH = "jmh";

    /** Makes the map unmodifiable. */
    public ExternalBuild {
        benchmarks = Collections.unmodifiableMap(new LinkedHashMap<>(benchmarks));
    }

    /**
     * Opens a jar whose commit is unknown.
     *
     * @param name the user's name for the build.
     * @throws TransportException if the file is missing or is not a compatible benchmarks jar.
     */
    public static ExternalBuild ofJar(final String name, final Path jar) {
        final String reason = HostFiles.UNAVAILABLE + "not recorded in a jar";
        return of(name, jar, reason, reason);
    }

    /**
     * Opens a jar whose sources are known.
     *
     * @param name the user's name for the build.
     * @param gitCommit the commit that it was built from, or the reason why that is unknown.
     * @param gitDirty whether its sources differed from that commit, or the reason why that is unknown.
     * @throws TransportException if the file is missing or is not a compatible benchmarks jar.
     */
    static ExternalBuild of(final String name, final Path jar, final String gitCommit, final String gitDirty) {
        final Path absoluteJar = jar.toAbsolutePath().normalize();
        if (!Files.isRegularFile(absoluteJar)) {
            throw unusableBuildError(name, "was not found: " + absoluteJar + " is not a file");
        }
        try {
            final Map<String, BenchmarkListEntry> benchmarks = BenchmarkEntries.read(absoluteJar);
            if (benchmarks.isEmpty()) {
                throw unusableBuildError(
                        name,
                        "is not a benchmarks jar: it lists no JMH benchmarks; use a jar such as"
                                + " bench/target/benchmarks.jar");
            }

            return new ExternalBuild(name, absoluteJar, BuildInfo.ofJar(absoluteJar, gitCommit, gitDirty), benchmarks);
        } catch (final IOException e) {
            throw unusableBuildError(name, "is not a valid jar: " + e.getMessage(), e);
        }
    }

    /**
     * Checks that this jar has the same JMH version as the running build, because JMH's fork protocol depends on the
     * version.
     *
     * @throws TransportException if the versions differ.
     */
    public void requireSameJmh(final BuildInfo thisBuild) {
        final String localVersion = thisBuild.dependencies().getOrDefault(JMH, "");
        final String otherVersion = buildInfo.dependencies().getOrDefault(JMH, "");
        if (!localVersion.equals(otherVersion)) {
            throw unusableBuildError(
                    name,
                    "has JMH " + otherVersion + " and this build JMH " + localVersion + ": the versions must match");
        }
    }

    public static TransportException unusableBuildError(final String name, final String reason) {
        return unusableBuildError(name, reason, null);
    }

    public static TransportException unusableBuildError(
            final String name, final String reason, final @Nullable Throwable cause) {
        return TransportException.badRequest("--against " + name + ' ' + reason, cause);
    }
}
