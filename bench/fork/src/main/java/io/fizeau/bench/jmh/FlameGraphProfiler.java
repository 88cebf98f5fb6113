package io.fizeau.bench.jmh;

import io.fizeau.bench.common.profile.ProcessProfile;
import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ProfileLabels;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * The JMH profiler of the extra forks of {@code --flamegraph}. It tells the trial which iterations are measured, and
 * writes the trial's profiles to {@link ForkFiles#profileFile}. The static methods are thread-safe.
 */
public final class FlameGraphProfiler implements InternalProfiler {
    private static volatile boolean isMeasuring;
    private static volatile @Nullable ProfiledFork published;

    private long sampleBufferBytes; // confined to JMH's thread

    /** Returns whether the current iteration is a measurement iteration. */
    public static boolean isMeasuring() {
        return isMeasuring;
    }

    /** Publishes the profiles of a trial. Call it in the trial's teardown, which is part of the last iteration. */
    public static void publish(final ProfiledFork fork) {
        published = fork;
    }

    @Override
    public String getDescription() {
        return "CPU profiles of client and server";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmarkParams, final IterationParams iterationParams) {
        isMeasuring = iterationParams.getType() == IterationType.MEASUREMENT;
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmarkParams,
            final IterationParams iterationParams,
            final IterationResult result) {
        // A failed iteration has no result, and an exception from here would hide its cause.
        if (isMeasuring && !result.getRawPrimaryResults().isEmpty()) {
            sampleBufferBytes -= new Allocation(0, 0)
                    .withoutSampleBuffer(result.getPrimaryResult(), benchmarkParams.getTimeUnit())
                    .bytes();
        }
        final ProfiledFork fork = published;
        if (fork != null) {
            final Map<String, ProcessProfile> sides = new HashMap<>(fork.sides());
            sides.replaceAll((side, profile) -> {
                final long bytes =
                        profile.allocatedBytes() - (side.equals(ProfileLabels.SERVER) ? 0 : sampleBufferBytes);
                final boolean isDetected = bytes > (long) Allocation.DETECTION_LIMIT_BYTES * iterationParams.getCount();
                return profile.withAllocatedBytes(isDetected ? bytes : 0);
            });
            BenchProperties.read()
                    .notesFile()
                    .ifPresent(path -> ForkFiles.write(
                            ForkFiles.profileFile(path),
                            Json.MAPPER
                                    .valueToTree(new ProfiledFork(fork.messages(), sides))
                                    .toString()));
        }
        return List.of();
    }
}
