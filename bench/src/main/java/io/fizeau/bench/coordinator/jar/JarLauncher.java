package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.JmhMain;
import io.fizeau.bench.agent.SliceGate;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.ForkLauncher;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GroupMember;
import io.fizeau.bench.engine.JobControl;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.SlicedFork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/** Starts the forks of a {@link JarPlan}, each with its own JMH runner. Used by one thread. */
final class JarLauncher implements ForkLauncher {
    /** The factor by which a warm-up may exceed its planned duration, in addition to the timeout of an iteration. */
    private static final int WARM_UP_MARGIN_FACTOR = 4;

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
    public ForkOutcome run(final PlannedRow row, final int index, final int round) {
        return run(plan.fork(row), List.of(), List.of());
    }

    /** Runs a fork alone, with further options for JMH and for the JVM. Repeats it if the run was suspended meanwhile. */
    ForkOutcome run(final JarFork fork, final List<String> jmhOptions, final List<String> jvmOptions) {
        return JobControl.repeatIfSuspended(() -> runOnce(fork, jmhOptions, jvmOptions), () -> {});
    }

    private ForkOutcome runOnce(final JarFork fork, final List<String> jmhOptions, final List<String> jvmOptions) {
        final Path directory = newDirectory();
        final JarProcess process = start(fork, directory, settings(fork, directory, jmhOptions, jvmOptions), false);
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
    public GroupMember launchSliced(final PlannedRow row, final int index, final Runnable idleTask) throws IOException {
        final JarFork fork = plan.fork(row).sliced();
        final Path directory = newDirectory();
        final List<String> gate = List.of("-prof", SliceGate.class.getName() + ':' + directory);
        return new SlicedFork(
                ForkFile.SOCKET.in(directory),
                () -> start(fork, directory, settings(fork, directory, gate, List.of()), true),
                fork.timeout().plus(fork.warmUp().total().multipliedBy(WARM_UP_MARGIN_FACTOR)),
                fork.timeout());
    }

    private Path newDirectory() {
        try {
            return workspace.newDirectory();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create a temporary directory: " + e.getMessage(), e);
        }
    }

    private JarProcess start(
            final JarFork fork, final Path directory, final Properties settings, final boolean isSliced) {
        try {
            try (Writer writer = Files.newBufferedWriter(ForkFile.SETTINGS.in(directory))) {
                settings.store(writer, null);
            }
            return new JarProcess(
                    workspace.start(fork.variant(), JmhMain.class, directory),
                    directory,
                    fork.variant(),
                    isSliced,
                    folder);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a fork: " + e.getMessage(), e);
        }
    }

    private Properties settings(
            final JarFork fork, final Path directory, final List<String> jmhOptions, final List<String> jvmOptions) {
        final JarBenchmark benchmark = fork.benchmark();
        final List<String> arguments = new ArrayList<>();
        arguments.add('^' + Pattern.quote(benchmark.entry().getUsername()) + '$');
        arguments.addAll(List.of("-bm", benchmark.mode().shortLabel(), "-jvm", benchmark.java(fork.variant())));
        arguments.addAll(fork.warmUp().arguments("-wi", "-w", "-wbs"));
        arguments.addAll(fork.measurement().arguments("-i", "-r", "-bs"));
        fork.declaredTimeout().ifPresent(time -> arguments.addAll(List.of("-to", time.toMillis() + "ms")));
        arguments.addAll(plan.arguments().passedOn());
        arguments.addAll(jmhOptions);
        final List<String> jvmArgs = new ArrayList<>(benchmark.jvmArgs(fork.variant()));
        jvmArgs.addAll(fork.variant().swap().jvmOptions(directory));
        jvmArgs.addAll(jvmOptions);
        final Properties settings = new Properties();
        putNumbered(settings, JmhMain.ARGUMENT, arguments);
        putNumbered(settings, JmhMain.JVM_OPTION, jvmArgs);
        benchmark.params().forEach((name, value) -> settings.setProperty(JmhMain.PARAM + name, value));
        return settings;
    }

    private static void putNumbered(final Properties settings, final String prefix, final List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            settings.setProperty(prefix + i, values.get(i));
        }
    }
}
