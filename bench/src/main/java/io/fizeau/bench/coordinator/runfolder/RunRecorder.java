package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.RunWriter;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestScenario;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.suite.SuiteDescriptor;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * Records the results of a run in its folder. The files are updated after every fork, so no finished measurement is
 * lost even if the process is killed. After a write error, reserved disk space is released so that the last fork and
 * the manifest can still be written. {@link #writeError()} then returns the error, and the run should stop. Used by one
 * thread.
 */
public final class RunRecorder implements RunWriter {
    private static final String RUNNING_REASON = "still running, or killed";

    private final RunFolder folder;
    private final Schedule schedule;
    private final String baseline;
    private final List<String> selectedParams;
    private final RunMetadata metadata;
    private final List<SuiteDescriptor> descriptors;

    /** The results of each row, by the index of their fork. */
    private final Map<PlannedRow, Map<Integer, BenchmarkResult>> results = new LinkedHashMap<>();

    private final List<PlannedScenario> scenarios = new ArrayList<>();
    private final List<ForkEntry> forks = new ArrayList<>();
    private final List<SkippedTransport> skipped = new ArrayList<>();
    /** The metadata of each distinct JVM of the forks, by variant and {@link ForkJvm#identity}. */
    private final Map<String, Map<List<String>, Map<String, String>>> clientJvms = new HashMap<>();

    /** The metadata of one server of each variant, because only the first is queried. A server's own manifest replaces the query. */
    private final Map<String, Map<String, String>> serverJvmByVariant = new HashMap<>();

    private boolean byHostState; // set by of
    private int forkCount; // includes the dropped forks
    private int stage; // of the last fork
    private int plannedRounds;
    private int finishedRounds; // of that stage
    private int maxFinishedRounds;
    private @Nullable StoppingStatus stoppingStatus;
    private String writeError = ""; // Set by tryWrite.
    private @Nullable SweepResult sweep; // Set by the run's thread.

    /**
     * Creates a recorder, and writes the initial manifest.
     *
     * @param baseline the selected baseline; empty for the first variant or value.
     * @param selectedParams the names of the parameters that the user set.
     * @param omissions what is not measured.
     */
    public RunRecorder(
            final RunFolder folder,
            final Schedule schedule,
            final String baseline,
            final List<String> selectedParams,
            final List<SkippedTransport> omissions,
            final RunMetadata metadata) {
        this.folder = folder;
        this.schedule = schedule;
        this.baseline = baseline;
        this.selectedParams = selectedParams;
        this.metadata = metadata;
        this.descriptors = metadata.topology().equals(JarRows.TOPOLOGY)
                ? List.of()
                : Suites.descriptors(schedule.rows().stream()
                        .collect(Collectors.toMap(PlannedRow::benchmark, PlannedRow::params, (first, other) -> first)));
        this.plannedRounds = schedule.rounds();
        skipped.addAll(omissions);
        metadata.hostManifests().stream()
                .skip(1)
                .forEach(remoteManifest -> tryWrite(() -> folder.writeRemoteManifest(remoteManifest)));
        tryWrite(this::writeInterimManifest);
        tryWrite(folder::reserveSpace);
    }

    /** Creates the recorder of a plan, and writes the initial manifest. */
    public static RunRecorder of(final RunFolder folder, final Plan plan, final RunMetadata metadata) {
        final RunRecorder recorder = new RunRecorder(
                folder, plan.schedule(), plan.rows().baseline(), plan.selectedParams(), plan.skipped(), metadata);
        recorder.byHostState = plan.isByHostState();
        if (!plan.host().serverManifest().isEmpty()) {
            final Map<String, String> jvm = RemoteManifest.jdk(plan.host().serverManifest());
            plan.schedule().rows().forEach(row -> recorder.serverJvmByVariant.put(row.variant(), jvm));
        }
        return recorder;
    }

    /** Returns the rows that have at least one stored result. */
    public Set<PlannedRow> measuredRows() {
        return Set.copyOf(results.keySet());
    }

    @Override
    public String writeError() {
        return writeError;
    }

    @Override
    public Optional<Run> read() {
        try {
            return Optional.of(folder.reader().readAllForks());
        } catch (final ResultsException e) {
            return Optional.empty();
        }
    }

    @Override
    public int forkCount() {
        return forkCount;
    }

    @Override
    public void onScenarios(final List<PlannedScenario> next) {
        scenarios.addAll(next);
        tryWrite(this::writeInterimManifest);
    }

    @Override
    public void onMethodChange(final PlannedScenario changed) {
        scenarios.replaceAll(scenario -> scenario.rows().equals(changed.rows()) ? changed : scenario);
        final Set<Integer> dropped = changed.rows().stream()
                .flatMap(row -> results.getOrDefault(row, Map.of()).keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
        forks.stream()
                .filter(fork -> fork.findings().stream().anyMatch(ForkFinding::violates))
                .forEach(fork -> dropped.remove(fork.index()));
        forks.removeIf(fork -> dropped.contains(fork.index()));
        // The manifest must never list a fork without its files.
        if (tryWrite(this::writeInterimManifest)) {
            dropped.forEach(index -> tryWrite(() -> folder.deleteFork(index)));
        }
        for (final PlannedRow row : changed.rows()) {
            final Map<Integer, BenchmarkResult> rowForks = results.get(row);
            if (rowForks != null && rowForks.keySet().removeAll(dropped)) {
                tryWrite(() -> folder.writeMerged(row, mergedParams(row), rowForks.values()));
            }
        }
        results.values().removeIf(Map::isEmpty);
    }

    @Override
    public void add(final PlannedRow row, final int round, final int orderInRound, final ForkOutcome outcome) {
        final int index = forkCount++;
        for (final PlannedScenario scenario : scenarios) {
            if (scenario.stage() != stage && scenario.rows().contains(row)) {
                stage = scenario.stage();
                finishedRounds = 0;
            }
        }
        final RunResult result = outcome.result();
        final Map<Note, String> notes = new LinkedHashMap<>(outcome.notes());
        if (result != null) {
            final Map<String, String> jvm = clientJvms
                    .computeIfAbsent(row.variant(), variant -> new HashMap<>())
                    .computeIfAbsent(ForkJvm.identity(result.getParams()), any -> ForkJvm.describe(result.getParams()));
            // The fork of a user's jar does not describe its JVM.
            ForkJvm.note(jvm).ifPresent(note -> notes.putIfAbsent(Notes.JVM.client(), note));
        }
        final boolean isStored = result != null && tryWrite(() -> folder.writeFork(index, result));
        tryWrite(() -> folder.addForkFiles(index, outcome.files()));
        if (!outcome.serverMetadata().isEmpty()) {
            serverJvmByVariant.putIfAbsent(row.variant(), outcome.serverMetadata());
        }
        forks.add(new ForkEntry(
                index,
                round,
                orderInRound,
                isStored ? RunFolder.forkFile(index) : "",
                row.key(),
                isStored,
                outcome.isOk() && !isStored ? "its results are lost: " + writeError : outcome.reason(),
                outcome.startedAt().toString(),
                outcome.endedAt().toString(),
                notes,
                outcome.findings()));
        tryWrite(this::writeInterimManifest);
        if (result != null && isStored && writeError.isEmpty()) {
            final Map<Integer, BenchmarkResult> rowForks = results.computeIfAbsent(row, _ -> new LinkedHashMap<>());
            final BenchmarkResult fork = result.getBenchmarkResults().iterator().next();
            final boolean isSliced = fork.getIterationResults().stream()
                    .anyMatch(iteration -> iteration.getSecondaryResults().containsKey(Slices.DURATION));
            rowForks.put(index, isSliced ? JmhJson.mergeIterations(fork) : fork);
            tryWrite(() -> folder.writeMerged(row, mergedParams(row), rowForks.values()));
        }
    }

    /** Returns the parameters that JMH's result lacks. That of a user's jar lacks only the variant. */
    private Map<String, String> mergedParams(final PlannedRow row) {
        return metadata.topology().equals(JarRows.TOPOLOGY) ? Map.of("fizeau.variant", row.variant()) : row.params();
    }

    /**
     * Runs a write and returns whether it succeeded. After the first error, releases the reserved space and retries
     * once.
     */
    private boolean tryWrite(final Runnable write) {
        try {
            write.run();
            return true;
        } catch (final UncheckedIOException e) {
            if (!writeError.isEmpty()) {
                return false;
            }
            writeError = String.valueOf(e.getMessage());
            folder.releaseSpace();
            return tryWrite(write);
        }
    }

    @Override
    public void abandon(final PlannedRow row, final String reason) {
        skipped.add(new SkippedTransport(row.name(), row.scenarioLabel() + " failed repeatedly: " + reason));
    }

    /** Records the current state of a sweep, and what it has concluded from the last fork, if there is one. */
    public void onSweep(final SweepResult state, final Map<Note, String> notesOfLastFork) {
        sweep = state;
        if (!notesOfLastFork.isEmpty()) {
            forks.get(forks.size() - 1).notes().putAll(notesOfLastFork);
        }
        tryWrite(this::writeInterimManifest);
    }

    @Override
    public void onStoppingStatus(final StoppingStatus state, final int rounds) {
        stoppingStatus = state;
        plannedRounds = Math.max(rounds, maxFinishedRounds);
        if (state.state() != StoppingState.RUNNING) {
            tryWrite(this::writeInterimManifest); // the state decides the confidence level of a finished table
        }
    }

    @Override
    public void onRoundEnd() {
        finishedRounds++;
        maxFinishedRounds = Math.max(maxFinishedRounds, finishedRounds);
        tryWrite(this::writeInterimManifest);
    }

    /** Writes the final manifest, and returns the outcome with any error of that write. Only this marks a run as complete. */
    public RunOutcome finish(final RunOutcome outcome) {
        final long stepCount = forks.stream()
                .filter(fork -> !fork.notes().containsKey(Notes.INTERRUPTED))
                .count();
        final String position = sweep == null
                ? "in round " + (finishedRounds + 1)
                : "after " + NumberFormats.pluralize(stepCount, "step");
        final String reason =
                writeError.isEmpty() ? "interrupted " + position : "stopped " + position + ": " + writeError;
        folder.releaseSpace();
        tryWrite(() -> writeManifest(outcome.isComplete(), outcome.isComplete() ? "" : reason));
        return new RunOutcome(outcome.isComplete() && writeError.isEmpty(), writeError, outcome.failedForks());
    }

    /** Returns what all forks of a variant share, so that their order has no effect. */
    private Map<String, String> clientJvm(final String variant) {
        return clientJvms.getOrDefault(variant, Map.of()).values().stream()
                .reduce(JvmDescription::sharedEntries)
                .orElse(Map.of());
    }

    /** A server has the options of its fork. If these differ between forks, one server's options are not those of all. */
    private Map<String, String> serverJvm(final String variant) {
        if (metadata.topology().equals(JarRows.TOPOLOGY)) {
            return Map.of();
        }
        final Map<String, String> server = new LinkedHashMap<>(serverJvmByVariant.getOrDefault(
                variant, Map.of("server", "unavailable: no server process reported its metadata")));
        if (clientJvms.getOrDefault(variant, Map.of()).size() > 1) {
            final boolean isCollectorShared = clientJvm(variant).containsKey("collector");
            server.keySet()
                    .removeIf(name -> name.equals("collector") ? !isCollectorShared : ForkJvm.dependsOnOptions(name));
        }
        return server;
    }

    private static ManifestScenario entry(final PlannedScenario scenario) {
        return new ManifestScenario(
                scenario.stage(),
                scenario.rounds(),
                scenario.method(),
                scenario.reason(),
                scenario.rows().stream().map(PlannedRow::key).toList());
    }

    private void writeInterimManifest() {
        writeManifest(false, RUNNING_REASON);
    }

    private void writeManifest(final boolean isComplete, final String reason) {
        final String firstVariant =
                metadata.variants().isEmpty() ? "" : metadata.variants().get(0).name();
        final int finished = isComplete ? maxFinishedRounds : finishedRounds;
        folder.writeManifest(new Manifest(
                metadata.label(),
                isComplete,
                reason,
                metadata.startedAt().toString(),
                Instant.now().toString(),
                metadata.preset(),
                metadata.topology(),
                metadata.commandLine(),
                metadata.build().fields(),
                metadata.host(),
                clientJvm(firstVariant),
                new RoundCounts(
                        sweep == null ? Math.max(plannedRounds, finished) : plannedRounds, finished, schedule.seed()),
                metadata.transports(),
                skipped,
                RemoteManifest.entries(metadata.hostManifests()),
                metadata.networkPath(),
                metadata.project(),
                scenarios.stream().map(RunRecorder::entry).toList(),
                forks,
                Optional.ofNullable(stoppingStatus),
                Optional.ofNullable(sweep),
                descriptors,
                serverJvm(firstVariant),
                metadata.impairment(),
                new ComparisonPlan(
                        baseline,
                        metadata.variants().stream()
                                .map(entry -> entry.withJvms(clientJvm(entry.name()), serverJvm(entry.name())))
                                .toList(),
                        schedule.valueOrder(),
                        selectedParams,
                        metadata.checks(),
                        byHostState)));
    }
}
