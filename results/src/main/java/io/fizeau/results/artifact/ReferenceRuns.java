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
 * Makes reference runs anew, one after the other. One that fails is named, and its predecessor stays. They take their places all
 * together, when the last one is measured: a manifest says whether the tree was as committed, and a new run in it is a change. One
 * thread.
 */
final class ReferenceRuns {
    /** Relative to the working tree, so that a manifest's command line names no path of the machine. */
    private static final String WORK = "results/target/artifact";
    /** Each fork prints a line. A run that hangs must not keep the rest from running. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(5);

    private final Path home;
    private final CommandRunner runner;
    private final ReferenceFolder reference;
    /** What was measured and may take a place, by the name of the place. */
    private final Map<String, Path> ready = new LinkedHashMap<>();

    ReferenceRuns(final Path home, final CommandRunner runner) {
        this.home = home;
        this.runner = runner;
        this.reference = new ReferenceFolder(home);
    }

    static Path log(final Path home, final String name) {
        return home.resolve(WORK).resolve(name + ".log");
    }

    StepResult make(final PlannedRun run, final Consumer<String> progress) {
        final String out = WORK + '/' + run.name();
        final Path made = home.resolve(out);
        final List<String> command = new ArrayList<>();
        command.add(home.resolve("fizeau").toString());
        command.addAll(run.arguments(out));
        final long start = System.nanoTime();
        try {
            ScratchDirectory.recreate(made);
            final CommandRunner.Ended ended = runner.run(command, log(home, run.name()), LONGEST_SILENCE, progress);
            // Status 1 of a sweep: some transport holds no rate, which is a result. Of a run: forks failed, which the
            // check sees.
            if (ended.status() != 0 && ended.status() != 1) {
                return kept(run, ended.inWords());
            }
            ready.put(run.name(), reference.check(made));
            final double minutes = (System.nanoTime() - start) / 60e9;
            return StepResult.done(run.name(), String.format(Locale.ROOT, "measured in %.1f min", minutes));
        } catch (final ResultsException | IOException e) {
            return kept(run, String.valueOf(e.getMessage()));
        }
    }

    /** Puts what was measured in its places. */
    List<StepResult> take() {
        final List<StepResult> results = new ArrayList<>();
        ready.forEach((name, folder) -> {
            try {
                final String backup = reference
                        .replace(name, folder)
                        .map(path -> "; the unpacked folder was moved to " + path)
                        .orElse("");
                ScratchDirectory.deleteEntry(Objects.requireNonNull(folder.getParent()), folder);
                results.add(StepResult.done("results/reference/" + name, "the new one" + backup));
            } catch (final IOException e) {
                results.add(StepResult.failed("results/reference/" + name, e + "; the new one is in " + folder));
            }
        });
        ready.clear();
        return results;
    }

    private static StepResult kept(final PlannedRun run, final String why) {
        return StepResult.failed(run.name(), why + "; the old one is kept (log: " + WORK + '/' + run.name() + ".log)");
    }

    /**
     * What came of one thing that was made anew.
     *
     * @param name of the run, the document or the figures.
     * @param ok false if what was there before is still there.
     * @param text what happened, one line.
     */
    record StepResult(String name, boolean ok, String text) {
        static StepResult done(final String name, final String text) {
            return new StepResult(name, true, text);
        }

        static StepResult failed(final String name, final String text) {
            return new StepResult(name, false, text);
        }
    }
}
