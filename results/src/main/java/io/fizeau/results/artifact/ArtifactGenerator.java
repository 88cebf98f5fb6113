package io.fizeau.results.artifact;

import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Regenerates the research artifact: the reference runs, tables and figures of the docs. It also checks the claims in
 * the docs. Every step has a timeout. A failed step is reported and keeps the previous output. Not thread-safe.
 */
public final class ArtifactGenerator {
    private static final String TABLES = "tables";
    private static final Duration INACTIVITY_TIMEOUT = Duration.ofMinutes(15);
    /** Above this load average, other processes distort the measurements. */
    private static final double MAX_LOAD_AVERAGE = 1;

    private final Path projectRoot;
    private final CommandRunner runner;
    private final PrintWriter out;
    private final LongSupplier nanoClock;

    /**
     * Creates a generator.
     *
     * @param projectRoot the root of the working tree.
     * @param runner runs {@code ./fizeau} and {@code ./mvnw}.
     * @param out receives a line at the start and end of each step.
     * @param nanoClock a clock like {@link System#nanoTime}.
     */
    public ArtifactGenerator(
            final Path projectRoot, final CommandRunner runner, final PrintWriter out, final LongSupplier nanoClock) {
        this.projectRoot = projectRoot;
        this.runner = runner;
        this.out = out;
        this.nanoClock = nanoClock;
    }

    /**
     * Regenerates the reference runs, tables and figures.
     *
     * @param runNames the names of the runs to regenerate; empty for all, or just {@value #TABLES} to refresh only the
     *     tables.
     * @param loadAverage the current load average, or NaN if unknown.
     * @return whether all steps succeeded.
     * @throws ResultsException if the plan is invalid or does not contain a named run.
     * @throws IOException if a page cannot be read or written.
     */
    public boolean generate(final ArtifactProfile profile, final List<String> runNames, final double loadAverage)
            throws IOException {
        if (runNames.equals(List.of(TABLES))) {
            return new DocTables(projectRoot, runner)
                    .refresh().stream().map(this::report).allMatch(StepResult::isSuccessful);
        }
        final List<PlannedRun> plannedRuns = selectRuns(profile, runNames);
        final double minutes =
                plannedRuns.stream().mapToDouble(PlannedRun::minutes).sum();
        print(String.format(
                Locale.ROOT,
                "artifact, profile %s: %d runs, about %.0f min, then tables, figures and claims, about 5 min",
                profile.label(),
                plannedRuns.size(),
                minutes));
        if (loadAverage > MAX_LOAD_AVERAGE) {
            print(String.format(
                    Locale.ROOT, "the load average is %.1f: other processes will distort these runs", loadAverage));
        }
        final ReferenceRuns runs = new ReferenceRuns(projectRoot, runner);
        final List<StepResult> results = new ArrayList<>();
        for (int i = 0; i < plannedRuns.size(); i++) {
            final PlannedRun run = plannedRuns.get(i);
            print(String.format(
                    Locale.ROOT,
                    "[%d/%d] %s, about %.0f min: ./fizeau %s",
                    i + 1,
                    plannedRuns.size(),
                    run.name(),
                    Math.ceil(run.minutes()),
                    String.join(" ", run.command())));
            results.add(report(runs.measure(run, new ThrottledProgress(this::print, nanoClock))));
        }
        runs.install().forEach(result -> results.add(report(result)));
        print("tables");
        new DocTables(projectRoot, runner).refresh().forEach(result -> results.add(report(result)));
        results.add(report(runStep("figures", "notebooks/run.sh --figures docs/figures")));
        results.add(report(runStep(
                "curves",
                "mvnw -q -B -ntp verify -DskipITs -pl transports -am -Dtest=CurvesTest"
                        + " -Dsurefire.failIfNoSpecifiedTests=false -Dfizeau.curves=docs/reliability")));
        return results.stream().allMatch(StepResult::isSuccessful);
    }

    /**
     * Checks each claim in the docs and prints its verdict.
     *
     * @return false if any claim is broken.
     * @throws ResultsException if the claims cannot be read.
     */
    public boolean checkClaims() {
        final List<ClaimResult> results =
                new ClaimChecker(projectRoot).check(Claim.read(projectRoot.resolve("docs/claims.json")));
        ClaimTable.format(results).forEach(out::println);
        out.flush();
        return results.stream().noneMatch(result -> result.verdict() == ClaimVerdict.BROKEN);
    }

    private List<PlannedRun> selectRuns(final ArtifactProfile profile, final List<String> runNames) {
        final Path planFile = projectRoot.resolve("results/reference/plan.json");
        final List<PlannedRun> allRuns = PlannedRun.read(planFile, profile);
        final List<String> names = allRuns.stream().map(PlannedRun::name).toList();
        for (final String name : runNames) {
            if (!names.contains(name)) {
                throw new ResultsException(
                        "--only " + name + ": " + planFile + " has no such run; it has " + String.join(", ", names));
            }
        }
        return allRuns.stream()
                .filter(run -> runNames.isEmpty() || runNames.contains(run.name()))
                .toList();
    }

    private StepResult runStep(final String name, final String command) {
        final List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        final Path program = projectRoot.resolve(arguments.get(0));
        if (!Files.exists(program)) {
            return StepResult.failed(name, "there is no " + program);
        }
        print(name);
        arguments.set(0, program.toString());
        final Path logFile = ReferenceRuns.logFile(projectRoot, name);
        try {
            final CommandExit exit =
                    runner.run(arguments, logFile, INACTIVITY_TIMEOUT, new ThrottledProgress(this::print, nanoClock));
            return exit.status() == 0
                    ? StepResult.succeeded(name, "written")
                    : StepResult.failed(name, exit.describe() + " (log: " + projectRoot.relativize(logFile) + ")");
        } catch (final IOException e) {
            return StepResult.failed(name, String.valueOf(e.getMessage()));
        }
    }

    private StepResult report(final StepResult result) {
        print("  " + result.name() + ": " + (result.isSuccessful() ? "" : "FAILED, ") + result.description());
        return result;
    }

    private void print(final String line) {
        out.println(line);
        out.flush();
    }

    /** Forwards at most one line of a command's output per interval, to show progress. Thread-safe. */
    private static final class ThrottledProgress implements Consumer<String> {
        private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);
        private static final int MAX_LINE_LENGTH = 100;

        private final Consumer<String> delegate;
        private final LongSupplier nanoClock;
        private long lastPrintNs; // guarded by this

        ThrottledProgress(final Consumer<String> delegate, final LongSupplier nanoClock) {
            this.delegate = delegate;
            this.nanoClock = nanoClock;
            this.lastPrintNs = nanoClock.getAsLong();
        }

        @Override
        public synchronized void accept(final String line) {
            final long nowNs = nanoClock.getAsLong();
            if (nowNs - lastPrintNs >= INTERVAL_NS && !line.isBlank()) {
                lastPrintNs = nowNs;
                delegate.accept("    " + (line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) : line));
            }
        }
    }
}
