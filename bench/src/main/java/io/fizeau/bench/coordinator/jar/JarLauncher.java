package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.ForkExit;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.JmhMain;
import io.fizeau.bench.agent.SliceExecutor;
import io.fizeau.bench.agent.SliceGate;
import io.fizeau.bench.agent.WarmUpMonitor;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.ForkLauncher;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GroupMember;
import io.fizeau.bench.engine.JobControl;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.SliceTime;
import io.fizeau.bench.engine.SlicedFork;
import io.fizeau.core.host.Cgroups;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;

/** Starts the forks of a {@link JarPlan}, each with the JMH of its variant. Used by one thread. */
final class JarLauncher implements ForkLauncher {
    /** The factor by which a warm-up may exceed its planned duration, in addition to the timeout of an iteration. */
    private static final int WARM_UP_MARGIN_FACTOR = 4;

    /** A slice ends only after its last invocation, which must not be a large part of it. */
    private static final int MIN_INVOCATIONS_PER_SLICE = 20;

    /** Rows whose lone forks differ by this factor may also differ in the time that they need to refill the caches in each slice. */
    private static final double MIN_CHANGE = 1.05;

    private static final Duration MIN_SLICE_OF_A_CHANGE = Duration.ofMillis(50);

    /** The slowest invocation in the lone forks of each scenario. Its control runs before its slices. */
    private final Map<String, Long> invocationNsByScenario = new HashMap<>();

    private final Map<String, DoubleSummaryStatistics> loneScoresByScenario = new HashMap<>();

    private final JarPlan plan;
    private final AgentWorkspace workspace;
    private final RunFolder folder;

    /**
     * Creates a launcher.
     *
     * @param folder receives JMH's output.
     */
    JarLauncher(final JarPlan plan, final AgentWorkspace workspace, final RunFolder folder) {
        this.plan = plan;
        this.workspace = workspace;
        this.folder = folder;
    }

    @Override
    public ForkOutcome run(final PlannedRow row, final int round) {
        final ForkOutcome outcome = JobControl.repeatIfSuspended(() -> runOnce(
                plan.fork(row),
                List.of(),
                List.of(),
                plan.schedule().scenario(row).isSliced()));
        invocationNsByScenario.merge(
                row.scenarioLabel(), Long.parseLong(outcome.notes().getOrDefault(Notes.INVOCATION_NS, "0")), Math::max);
        final RunResult result = outcome.result();
        if (result != null) {
            loneScoresByScenario
                    .computeIfAbsent(row.scenarioLabel(), label -> new DoubleSummaryStatistics())
                    .accept(result.getPrimaryResult().getScore());
        }
        return outcome;
    }

    /** Runs a fork alone, with further options for JMH and for the JVM. Repeats it if the run was suspended meanwhile. */
    ForkOutcome run(final JarFork fork, final List<String> jmhOptions, final List<String> jvmOptions) {
        return JobControl.repeatIfSuspended(() -> runOnce(fork, jmhOptions, jvmOptions, false));
    }

    private ForkOutcome runOnce(
            final JarFork fork,
            final List<String> jmhOptions,
            final List<String> jvmOptions,
            final boolean watchesBackground) {
        final Path directory = newDirectory();
        final List<String> options = new ArrayList<>(List.of("-prof", ForkExit.class.getName()));
        options.addAll(jmhOptions);
        final Properties settings = settings(fork, directory, options, jvmOptions);
        settings.setProperty(WarmUpMonitor.BACKGROUND, Boolean.toString(watchesBackground));
        final JarProcess process = start(
                fork,
                directory,
                settings,
                AgentWorkspace.runnerJvm(fork.variant(), fork.catalog().jmhProperties()));
        final boolean hasExited;
        try (process) {
            hasExited = awaitExit(process, fork.timeout());
        }
        final ForkOutcome outcome = process.outcome();
        return hasExited
                ? outcome
                : outcome.withResult(null, ForkOutcome.timeoutReason("an iteration", fork.timeout()));
    }

    /** Waits while JMH reports a new iteration within the timeout. */
    private static boolean awaitExit(final JarProcess process, final Duration timeout) {
        long iterationCount = 0;
        while (!process.awaitExit(timeout)) {
            final long newCount = process.iterationCount();
            if (newCount == iterationCount) {
                return false;
            }
            iterationCount = newCount;
        }
        return true;
    }

    @Override
    public GroupMember launchSliced(final PlannedRow row, final boolean isBlock, final Runnable idleTask)
            throws IOException {
        final JarFork fork = plan.fork(row);
        final Path directory = newDirectory();
        final List<String> gate = List.of("-prof", SliceGate.class.getName() + ':' + directory);
        final Duration invocationTime = Duration.ofNanos(invocationNsByScenario.getOrDefault(row.scenarioLabel(), 0L));
        final int sliceCount = SliceTime.count(fork.measurement().time(), shortestSlice(row, invocationTime));
        final Properties settings = settings(fork.sliced(sliceCount), directory, gate, List.of());
        settings.setProperty(JmhMain.SLICES_PER_ITERATION, Integer.toString(sliceCount));
        settings.setProperty(SliceGate.WARMS_UP_ALONE, Boolean.toString(!canShareWarmUp(fork)));
        final List<String> jvm = new ArrayList<>(List.of(fork.benchmark().java(fork.variant())));
        jvm.addAll(ForkFile.list(settings, JmhMain.JVM_OPTION));
        jvm.addAll(fork.catalog().hintOptions());
        jvm.addAll(SliceExecutor.JVM_OPTIONS);
        jvm.add(workspace.sliceClockOption());
        final Duration timeout = fork.timeout()
                .plus(fork.warmUp()
                        .total()
                        .plus(invocationTime.multipliedBy(fork.warmUp().count()))
                        .multipliedBy(WARM_UP_MARGIN_FACTOR));
        return new SlicedFork(
                ForkFile.SOCKET.in(directory),
                () -> start(fork, directory, settings, jvm),
                timeout,
                timeout,
                Duration.ZERO,
                () -> 0);
    }

    private Duration shortestSlice(final PlannedRow row, final Duration invocationTime) {
        final DoubleSummaryStatistics scores = loneScoresByScenario.get(row.scenarioLabel());
        final boolean isChange = scores != null && scores.getMax() > MIN_CHANGE * scores.getMin();
        return Collections.max(List.of(
                isChange ? MIN_SLICE_OF_A_CHANGE : Duration.ZERO,
                invocationTime.multipliedBy(MIN_INVOCATIONS_PER_SLICE)));
    }

    /** A fixed warm-up would get less CPU time than under JMH, and threads that lack a CPU would take other branches. */
    private boolean canShareWarmUp(final JarFork fork) {
        return fork.isAdaptive()
                && fork.benchmark().threadCount(plan.cpuCount())
                                * plan.schedule().scenarios().getFirst().rows().size()
                        <= plan.cpuCount();
    }

    @Override
    public boolean startsConcurrently() {
        return true;
    }

    private Path newDirectory() {
        try {
            return workspace.newDirectory();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create a temporary directory: " + e.getMessage(), e);
        }
    }

    private JarProcess start(
            final JarFork fork, final Path directory, final Properties settings, final List<String> jvm) {
        try {
            ForkFile.SETTINGS.write(directory, settings);
            return new JarProcess(
                    workspace.start(jvm, fork.variant(), JmhMain.class, directory),
                    directory,
                    fork,
                    plan.arguments().options(),
                    folder);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a fork: " + e.getMessage(), e);
        }
    }

    private Properties settings(
            final JarFork fork, final Path directory, final List<String> jmhOptions, final List<String> jvmOptions) {
        final JarBenchmark benchmark = fork.benchmark();
        final List<String> arguments = fork.jmhArguments();
        // The profilers nest in this order: the monitor must not time the gate, and the user's must not count the
        // monitor.
        arguments.addAll(jmhOptions);
        if (benchmark.mode() != Mode.SingleShotTime) {
            arguments.addAll(List.of("-prof", WarmUpMonitor.class.getName() + ':' + directory));
        }
        arguments.addAll(plan.arguments().passedOn());
        final List<String> jvmArgs = fork.jvmOptions();
        jvmArgs.addAll(fork.variant().swap().jvmOptions(directory));
        jvmArgs.addAll(jvmOptions);
        final Properties settings = fork.settings(arguments);
        ForkFile.putList(settings, JmhMain.JVM_OPTION, jvmArgs);

        settings.setProperty(
                WarmUpMonitor.QUOTA_STAT_FILE, Cgroups.ofThisProcess().quotaStatFile());
        if (fork.isAdaptive()) {
            settings.setProperty(
                    WarmUpMonitor.LIMIT_MS, Long.toString(fork.warmUp().total().toMillis()));
        }
        return settings;
    }
}
