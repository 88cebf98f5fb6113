package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runfolder.ManifestForkEntry;
import io.fizeau.bench.coordinator.runfolder.RoundsEntry;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunManifest;
import io.fizeau.bench.coordinator.runfolder.SkippedEntry;
import io.fizeau.bench.coordinator.runfolder.SweepEntry;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.StoppingStatus;
import io.fizeau.results.suite.Suites;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * Records the results of a run in its folder. The files are updated after every fork, so no finished measurement is
 * lost even if the process is killed. After a write error, reserved disk space is released so that the last fork and
 * the manifest can still be written. {@link #writeError()} then returns the error, and the run should stop. Used by one
 * thread.
 */
public final class RunRecorder {
    private static final String RUNNING_REASON = "still running, or killed";

    private final RunFolder folder;
    private final RunPlan plan;
    private final RunMetadata metadata;
    private final Map<PlannedRow, List<BenchmarkResult>> results = new LinkedHashMap<>();
    private final List<ManifestForkEntry> forks = new ArrayList<>();
    private final List<SkippedEntry> skipped = new ArrayList<>();
    /** The metadata of the client's and the server's JVM, by variant. */
    private final Map<String, Map<String, String>> clientJvmByVariant = new HashMap<>();

    private final Map<String, Map<String, String>> serverJvmByVariant = new HashMap<>();

    private int plannedRounds;
    private int finishedRounds;
    private @Nullable StoppingStatus stoppingStatus;
    private String writeError = ""; // Set by tryWrite.
    private @Nullable SweepEntry sweep; // Set by the run's thread.

    /** Creates a recorder, and writes the initial manifest. */
    public RunRecorder(final RunFolder folder, final RunPlan plan, final RunMetadata metadata) {
        this.folder = folder;
        this.plan = plan;
        this.metadata = metadata;
        this.plannedRounds = plan.rounds();
        plan.skipped().forEach((spec, reason) -> skipped.add(new SkippedEntry(spec, reason)));
        metadata.hostManifests().stream()
                .skip(1)
                .forEach(remoteManifest -> tryWrite(() -> folder.writeRemoteManifest(remoteManifest)));
        tryWrite(this::writeInterimManifest);
        tryWrite(folder::reserveSpace);
    }

    /** Returns the first write error, with the file name and the reason; empty if there was none. */
    public String writeError() {
        return writeError;
    }

    Path path() {
        return folder.path();
    }

    /** Returns the number of recorded forks, including failed ones. */
    public int forkCount() {
        return forks.size();
    }

    /** Returns the number of failed forks. */
    public long failedCount() {
        return forks.stream().filter(fork -> !fork.status().equals("OK")).count();
    }

    /**
     * Records a fork and writes its files.
     *
     * @param round the zero-based round.
     * @param orderInRound the zero-based position within the round.
     */
    public void add(final PlannedRow row, final int round, final int orderInRound, final ForkOutcome outcome) {
        final int index = forks.size();
        final RunResult result = outcome.result();
        if (result != null) {
            clientJvmByVariant.computeIfAbsent(row.variant(), variant -> ForkJvm.describe(result.getParams()));
        }
        final boolean isStored = result != null && tryWrite(() -> folder.writeFork(index, result));
        if (!outcome.serverMetadata().isEmpty()) {
            serverJvmByVariant.put(row.variant(), outcome.serverMetadata());
        }
        forks.add(new ManifestForkEntry(
                index,
                round,
                orderInRound,
                isStored ? RunFolder.forkFile(index) : "",
                row.benchmark(),
                row.params(),
                isStored ? "OK" : "FAILED",
                outcome.isOk() && !isStored ? "its results are lost: " + writeError : outcome.reason(),
                outcome.startedAt().toString(),
                outcome.endedAt().toString(),
                outcome.notes()));
        tryWrite(this::writeInterimManifest);
        tryWrite(() -> folder.redactHistograms(index));
        if (result != null && isStored && writeError.isEmpty()) {
            final List<BenchmarkResult> rowForks = results.computeIfAbsent(row, any -> new ArrayList<>());
            for (final BenchmarkResult fork : result.getBenchmarkResults()) {
                final boolean isSliced = fork.getIterationResults().stream()
                        .anyMatch(iteration -> iteration.getSecondaryResults().containsKey(Slices.DURATION));
                rowForks.add(isSliced ? JmhJson.mergeIterations(fork) : fork);
            }
            tryWrite(() -> folder.writeMerged(row.benchmark(), row.params(), rowForks));
        }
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

    void abandon(final PlannedRow row, final String reason) {
        skipped.add(new SkippedEntry(row.transportAndVariant(), row.scenarioLabel() + " failed repeatedly: " + reason));
    }

    /** Records the current state of a sweep. The state is written to the manifest with the next fork. */
    public void onSweep(final SweepEntry state) {
        sweep = state;
    }

    /**
     * Records the state of a sequential run and its updated number of planned rounds. Both are written to the manifest
     * with the next fork.
     */
    void onStoppingStatus(final StoppingStatus state, final int rounds) {
        stoppingStatus = state;
        plannedRounds = rounds;
    }

    /** Records that a round has completed. */
    public void onRoundEnd() {
        finishedRounds++;
    }

    /**
     * Writes the final manifest.
     *
     * @param isComplete false if the run stopped early.
     * @param reason why it stopped, or empty.
     */
    public void finish(final boolean isComplete, final String reason) {
        folder.releaseSpace();
        tryWrite(() -> writeManifest(isComplete, reason));
    }

    /**
     * Returns the manifest's reason for an incomplete run.
     *
     * @param forkCountText the number of finished forks, as a phrase.
     * @param writeError the write error; empty if the run was interrupted.
     */
    public static String stopReason(final String forkCountText, final String writeError) {
        return writeError.isEmpty()
                ? "interrupted after " + forkCountText
                : "stopped after " + forkCountText + ": " + writeError;
    }

    private Map<String, String> clientJvm(final String variant) {
        return clientJvmByVariant.getOrDefault(variant, Map.of());
    }

    private Map<String, String> serverJvm(final String variant) {
        return serverJvmByVariant.getOrDefault(
                variant, Map.of("server", "unavailable: no server process reported its metadata"));
    }

    private void writeInterimManifest() {
        writeManifest(false, RUNNING_REASON);
    }

    private void writeManifest(final boolean isComplete, final String reason) {
        final String firstVariant = plan.variants().get(0).name();
        folder.writeManifest(new RunManifest(
                RunManifest.SCHEMA,
                metadata.label(),
                isComplete,
                reason,
                metadata.startedAt().toString(),
                Instant.now().toString(),
                metadata.profile(),
                metadata.topology(),
                metadata.commandLine(),
                metadata.build(),
                metadata.host(),
                clientJvm(firstVariant),
                serverJvm(firstVariant),
                metadata.impairment(),
                new RoundsEntry(plannedRounds, finishedRounds, plan.seed()),
                metadata.transports(),
                List.copyOf(skipped),
                MultiHostRun.entries(metadata.hostManifests()),
                List.copyOf(forks),
                stoppingStatus,
                sweep,
                plan.baseline(),
                metadata.checks(),
                metadata.variants().stream()
                        .map(entry -> entry.withJvms(clientJvm(entry.name()), serverJvm(entry.name())))
                        .toList(),
                plan.valueOrder(),
                Suites.fromPlugins()));
    }
}
