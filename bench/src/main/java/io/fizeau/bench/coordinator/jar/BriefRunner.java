package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BriefRunMain;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.common.settings.ClassLoadLog;
import io.fizeau.bench.common.settings.JvmExit;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.bench.engine.ProcessTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/** Runs benchmarks briefly with {@link BriefRunMain}, to learn which classes they load. Used by one thread. */
final class BriefRunner {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final AgentWorkspace workspace;
    private final List<String> jmhArguments;
    private final IntConsumer progress;

    /**
     * Creates a runner.
     *
     * @param jmhArguments the user's arguments for every benchmark.
     * @param progress is called often with the number of finished runs of the current {@link #run}.
     */
    BriefRunner(final AgentWorkspace workspace, final List<String> jmhArguments, final IntConsumer progress) {
        this.workspace = workspace;
        this.jmhArguments = jmhArguments;
        this.progress = progress;
    }

    /**
     * Returns the run of each fork, in the same order. The forks must have the same variant and JVM options. They share one JVM,
     * except for a fork that fails there: it gets a second chance in its own, as the failure may be due to the sharing.
     */
    List<BriefRun> run(final List<JarFork> forks) throws IOException, InterruptedException {
        final List<BriefRun> runs = new ArrayList<>();
        while (runs.size() < forks.size()) {
            final List<JarFork> remaining = forks.subList(runs.size(), forks.size());
            runs.addAll(runInOneJvm(remaining, runs.size()));
            final int last = runs.size() - 1;
            if (!runs.get(last).failure().isEmpty() && remaining.size() > 1) {
                runs.set(last, runInOneJvm(List.of(forks.get(last)), last).get(0));
            }
        }
        return runs;
    }

    /** Returns the runs up to and including the first that fails. */
    @SuppressWarnings("try") // closing the tree ends what a benchmark has left running
    private List<BriefRun> runInOneJvm(final List<JarFork> forks, final int earlierCount)
            throws IOException, InterruptedException {
        final Path jvmDirectory = workspace.newDirectory();
        final List<Path> directories = new ArrayList<>();
        for (final JarFork fork : forks) {
            final List<String> arguments = fork.brief().jmhArguments();
            arguments.addAll(jmhArguments);
            final Path directory = Files.createDirectory(jvmDirectory.resolve(Integer.toString(directories.size())));
            ForkFile.SETTINGS.write(directory, fork.settings(arguments));
            directories.add(directory);
        }
        final Properties settings = new Properties();
        ForkFile.putList(
                settings,
                BriefRunMain.DIRECTORIES,
                directories.stream().map(Path::toString).toList());
        ForkFile.SETTINGS.write(jvmDirectory, settings);

        final JarFork first = forks.get(0);
        final List<String> jvm = first.jvmOptions();
        jvm.add(0, first.benchmark().java(first.variant()));
        jvm.add(ClassLoadLog.jvmOption(jvmDirectory));
        final Process process = workspace.start(jvm, first.variant(), BriefRunMain.class, jvmDirectory);
        final boolean hasExited;
        try (ProcessTree ignored = new ProcessTree(List.of(process.toHandle()))) {
            hasExited = awaitExit(process, forks, directories, earlierCount);
        }
        return read(
                ClassLoadLog.read(jvmDirectory, process.pid()).loadedClasses(),
                directories,
                hasExited
                        ? JvmExit.describe(
                                process.exitValue(),
                                JvmExit.fatalError(TemporaryWorkspace.lines(AgentWorkspace.log(jvmDirectory))).stream()
                                        .toList())
                        : "timeout");
    }

    /** Waits while each benchmark ends within its timeout. */
    private boolean awaitExit(
            final Process process, final List<JarFork> forks, final List<Path> directories, final int earlierCount)
            throws InterruptedException {
        int current = 0;
        long startNs = System.nanoTime();
        while (!process.waitFor(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
            while (current < forks.size() - 1 && Files.exists(ForkFile.RESULT.in(directories.get(current)))) {
                current++;
                startNs = System.nanoTime();
            }
            if (System.nanoTime() - startNs
                    > forks.get(current).brief().timeout().toNanos()) {
                return false;
            }
            progress.accept(earlierCount + current);
        }
        return true;
    }

    /** The JVM logs a class only for the first benchmark that uses it, if it is the JDK's or the JDK keeps it, as it does a provider. */
    private static List<BriefRun> read(final List<String> log, final List<Path> directories, final String exitReason)
            throws IOException {
        final List<BriefRun> runs = new ArrayList<>();
        final Set<String> earlier = new HashSet<>();
        int start = 0;
        int end = log.indexOf(BriefRunMain.ENTRY_CLASS);
        for (final Path directory : directories) {
            if (!Files.exists(ForkFile.RESULT.in(directory))) {
                runs.add(new BriefRun(
                        Set.of(),
                        Set.of(),
                        TemporaryWorkspace.lines(ForkFile.FAILURE.in(directory)).stream()
                                .findFirst()
                                .orElse(exitReason)));
                break;
            }
            do {
                end++;
            } while (end < log.size() && !log.get(end).equals(BriefRunMain.ENTRY_CLASS));
            final List<String> section = log.subList(Math.min(start, log.size()), Math.min(end, log.size()));
            // The name of a hidden class has a slash, and no class file.
            final Set<String> loaded =
                    section.stream().filter(name -> name.indexOf('/') < 0).collect(Collectors.toSet());
            runs.add(new BriefRun(loaded, Set.copyOf(earlier), ""));
            earlier.addAll(loaded);
            start = end;
        }
        return runs;
    }
}
