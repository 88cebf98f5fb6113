package io.fizeau.results.artifact;

import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Regenerates the reference runs sequentially. A failed run is reported, and its predecessor is kept. The new runs are
 * installed together at the end, because installing one would mark the working tree as dirty in later manifests. Not
 * thread-safe.
 */
final class ReferenceRuns {
    /** Relative to the working tree, so that the command line in the manifest contains no local path. */
    private static final String WORK_DIRECTORY = "results/target/artifact";
    /** The maximum time without output. Each fork prints a line, and a hung run must not block the other runs. */
    private static final Duration INACTIVITY_TIMEOUT = Duration.ofMinutes(5);

    private final Path projectRoot;
    private final CommandRunner runner;
    private final ReferenceDirectory referenceDirectory;
    /** The validated run folders that await installation, by run name. */
    private final Map<String, Path> pendingRuns = new LinkedHashMap<>();

    ReferenceRuns(final Path projectRoot, final CommandRunner runner) {
        this.projectRoot = projectRoot;
        this.runner = runner;
        this.referenceDirectory = new ReferenceDirectory(projectRoot);
    }

    static Path logFile(final Path projectRoot, final String name) {
        return projectRoot.resolve(WORK_DIRECTORY).resolve(name + ".log");
    }

    StepResult measure(final PlannedRun run, final Consumer<String> progress) {
        final String relativeOutputDirectory = WORK_DIRECTORY + '/' + run.name();
        final Path outputDirectory = projectRoot.resolve(relativeOutputDirectory);
        final List<String> command = new ArrayList<>();
        command.add(projectRoot.resolve("fizeau").toString());
        command.addAll(run.arguments(relativeOutputDirectory));
        final long startNs = System.nanoTime();
        try {
            ScratchDirectory.recreate(outputDirectory);
            final CommandExit exit =
                    runner.run(command, logFile(projectRoot, run.name()), INACTIVITY_TIMEOUT, progress);
            // For a sweep, status 1 means that a transport sustained no rate, which is a valid result. For a run, it
            // means that forks failed, which validation detects.
            if (exit.status() != 0 && exit.status() != 1) {
                return failure(run, exit.describe());
            }
            pendingRuns.put(run.name(), referenceDirectory.validate(outputDirectory));
            final double minutes = (System.nanoTime() - startNs) / 60e9;
            return StepResult.succeeded(run.name(), String.format(Locale.ROOT, "measured in %.1f min", minutes));
        } catch (final ResultsException | IOException e) {
            return failure(run, String.valueOf(e.getMessage()));
        }
    }

    /** Installs the pending runs in the reference directory. */
    List<StepResult> install() {
        final List<StepResult> results = new ArrayList<>();
        pendingRuns.forEach((name, folder) -> {
            try {
                final String backupNotice = referenceDirectory
                        .replace(name, folder)
                        .map(path -> "; the unpacked folder was moved to " + path)
                        .orElse("");
                ScratchDirectory.deleteEntry(Objects.requireNonNull(folder.getParent()), folder);
                results.add(StepResult.succeeded("results/reference/" + name, "installed" + backupNotice));
            } catch (final IOException e) {
                results.add(StepResult.failed("results/reference/" + name, e + "; the new run is in " + folder));
            }
        });
        pendingRuns.clear();
        return results;
    }

    private static StepResult failure(final PlannedRun run, final String reason) {
        return StepResult.failed(
                run.name(), reason + "; the old one is kept (log: " + WORK_DIRECTORY + '/' + run.name() + ".log)");
    }
}
