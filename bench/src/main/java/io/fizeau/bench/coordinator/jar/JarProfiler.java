package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.ProfileWindow;
import io.fizeau.bench.common.profile.ExternalProfiler;
import io.fizeau.bench.common.profile.ProcessProfile;
import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.coordinator.runfolder.ForkJvm;
import io.fizeau.bench.coordinator.source.ForkProfiler;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.ProfileLabels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.ToLongFunction;

/** Runs the profiled forks of a {@link JarPlan}. Used by one thread. */
final class JarProfiler implements ForkProfiler {

    private final JarPlan plan;
    private final JarLauncher launcher;
    private final AgentWorkspace workspace;
    private final Map<String, ExternalProfiler> profilersByJava = new HashMap<>();

    /** Creates a profiler whose forks the launcher starts. */
    JarProfiler(final JarPlan plan, final JarLauncher launcher, final AgentWorkspace workspace) {
        this.plan = plan;
        this.launcher = launcher;
        this.workspace = workspace;
    }

    @Override
    public ProfiledFork profile(final PlannedRow row, final int round) {
        final JarFork fork = plan.fork(row).profiled();
        try {
            final ExternalProfiler profiler = profiler(fork.benchmark().java(fork.variant()));
            final Path directory = workspace.newDirectory();
            final Path samples = directory.resolve("samples.jfr");
            final ForkOutcome outcome = launcher.run(
                    fork,
                    List.of("-prof", ProfileWindow.class.getName() + ':' + directory),
                    profiler.jvmOptions(samples));
            if (!outcome.isOk()) {
                throw new TransportException(RecoveryAction.FAIL_BENCHMARK, outcome.reason());
            }
            return read(profiler, samples, ForkFile.WINDOW.read(directory));
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot read the profile: " + e.getMessage(), e);
        }
    }

    /** Returns async-profiler if the JVM starts with it. */
    private ExternalProfiler profiler(final String java) throws IOException {
        ExternalProfiler profiler = profilersByJava.get(java);
        if (profiler == null) {
            final Path directory = workspace.newDirectory();
            profiler = ExternalProfiler.extractTo(directory);
            try {
                ForkJvm.checkStart(java, profiler.jvmOptions(directory.resolve("check.jfr")));
            } catch (final TransportException e) {
                profiler = ExternalProfiler.jfr(TransportException.messageOf(e));
            }
            profilersByJava.put(java, profiler);
        }
        return profiler;
    }

    private static ProfiledFork read(final ExternalProfiler profiler, final Path samples, final Properties window)
            throws IOException {
        final ToLongFunction<String> value = key -> Long.parseLong(window.getProperty(key));
        final String threadPrefix = ProfileWindow.CPU_NS + '.';
        final Map<Long, Long> cpuNsByThread = new HashMap<>();
        for (final String key : window.stringPropertyNames()) {
            if (key.startsWith(threadPrefix)) {
                cpuNsByThread.put(Long.parseLong(key.substring(threadPrefix.length())), value.applyAsLong(key));
            }
        }
        final ProcessProfile profile = profiler.read(
                samples,
                Instant.ofEpochMilli(value.applyAsLong(ProfileWindow.START_MS)),
                Instant.ofEpochMilli(value.applyAsLong(ProfileWindow.END_MS)),
                cpuNsByThread,
                value.applyAsLong(ProfileWindow.CPU_NS));
        return new ProfiledFork(value.applyAsLong(ProfileWindow.OPERATIONS), Map.of(ProfileLabels.BOTH, profile));
    }
}
