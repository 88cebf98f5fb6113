package io.fizeau.bench.common.profile;

import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Profiles a JVM that must see none of Fizeau's classes, through its command line: with async-profiler as a native agent, or else
 * with JFR. The JVM samples from its start, and writes the file when it exits. Immutable.
 *
 * @param library async-profiler's native library; empty to use JFR.
 * @param fallbackReason why async-profiler cannot be used; empty if it can.
 */
public record ExternalProfiler(Optional<Path> library, String fallbackReason) {

    private static final String LIBRARY_NAME = "libasyncProfiler.so";

    /** Extracts async-profiler into a directory, if it supports this platform. */
    public static ExternalProfiler extractTo(final Path directory) throws IOException {
        final String architecture = System.getProperty("os.arch");
        final String platform = !HostPlatform.isLinux()
                ? "macos"
                : "linux-" + Map.of("amd64", "x64", "aarch64", "arm64").getOrDefault(architecture, architecture);
        try (InputStream in = ExternalProfiler.class.getResourceAsStream('/' + platform + '/' + LIBRARY_NAME)) {
            if (in == null) {
                return jfr("it does not support " + platform);
            }
            Files.copy(in, directory.resolve(LIBRARY_NAME));
        }
        return new ExternalProfiler(Optional.of(directory.resolve(LIBRARY_NAME)), "");
    }

    /** Returns the fallback. */
    public static ExternalProfiler jfr(final String reason) {
        return new ExternalProfiler(Optional.empty(), reason);
    }

    /** Returns the options of a JVM that writes its samples to a file. */
    public List<String> jvmOptions(final Path file) {
        final long intervalNs = StackSampler.INTERVAL.toNanos();
        final String option = library.isPresent()
                ? "-agentpath:" + library.get() + "=start,jfr,event=cpu,loglevel=error,interval=" + intervalNs
                        + ",file=" + file
                : "-XX:StartFlightRecording=settings=none,+" + SampleFile.EXECUTION_SAMPLE + "#enabled=true,+"
                        + SampleFile.EXECUTION_SAMPLE + "#period=" + intervalNs + "ns,filename=" + file;
        return List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints", option);
    }

    /**
     * Reads the samples of an interval.
     *
     * @param cpuNsByThread the CPU time of the Java threads in that interval, by ID.
     * @param cpuNs the CPU time of the process in that interval.
     */
    public ProcessProfile read(
            final Path file,
            final Instant start,
            final Instant end,
            final Map<Long, Long> cpuNsByThread,
            final long cpuNs)
            throws IOException {
        final List<StackSample> samples = SampleFile.read(
                file, event -> Duration.between(start, event.getStartTime()).toNanos());
        final long durationNs = Duration.between(start, end).toNanos();
        samples.removeIf(sample -> sample.timeNs() < 0 || sample.timeNs() >= durationNs);
        return new ProcessProfile(
                library.isPresent() ? "async-profiler" : "JFR",
                fallbackReason,
                cpuNs / Math.max(1, samples.size()),
                -1,
                0,
                CollapsedStacks.of(samples, cpuNsByThread, cpuNs, sample -> false));
    }
}
