package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunFolder.NoiseFile;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.Stopping;
import io.fizeau.results.suite.Suites;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * What a run has given so far, and its way into the folder. After each fork the files on disk are complete, so that not even a
 * kill loses what was measured. If they cannot be written, {@link #unwritable()} says so: some space was set aside for the fork that has
 * just been measured and for the manifest, and the run should stop. Used by one thread.
 */
public final class RunRecord {
    private static final String RUNNING = "still running, or killed";

    private final RunFolder folder;
    private final RunPlan plan;
    private final RunFacts facts;
    private final Map<Row, List<BenchmarkResult>> results = new LinkedHashMap<>();
    private final List<Manifest.Fork> forks = new ArrayList<>();
    private final List<NoiseFile.Fork> noise = new ArrayList<>();
    private final List<Manifest.LeftOut> leftOut = new ArrayList<>();
    /** The metadata of the client's and the server's JVM, by variant. */
    private final Map<String, Map<String, String>> jvms = new HashMap<>();

    private final Map<String, Map<String, String>> servers = new HashMap<>();

    private int plannedRounds;
    private int finishedRounds;
    private @Nullable Stopping stopping;
    private String unwritable = ""; // by isWritten
    private Manifest.@Nullable Sweep sweep; // by the thread that runs

    /**
     * Starts a record, and writes the manifest of a run without forks.
     *
     * @param folder where it is kept.
     * @param plan what is to be run.
     * @param facts what the manifest says beside the forks.
     */
    public RunRecord(final RunFolder folder, final RunPlan plan, final RunFacts facts) {
        this.folder = folder;
        this.plan = plan;
        this.facts = facts;
        this.plannedRounds = plan.rounds();
        plan.skipped().forEach((spec, reason) -> leftOut.add(new Manifest.LeftOut(spec, reason)));
        facts.probes().hosts().stream().skip(1).forEach(far -> isWritten(() -> folder.writeFarManifest(far)));
        isWritten(this::save);
        isWritten(folder::reserveSpace);
    }

    /**
     * Why no more forks can be kept.
     *
     * @return the file that could not be written, and the reason; empty if all is well.
     */
    public String unwritable() {
        return unwritable;
    }

    /**
     * How many forks there are so far.
     *
     * @return a count, failed ones included.
     */
    public int forkCount() {
        return forks.size();
    }

    /**
     * How many of the forks failed.
     *
     * @return a count.
     */
    public long failedCount() {
        return forks.stream().filter(fork -> !fork.status().equals("OK")).count();
    }

    /**
     * Keeps a fork.
     *
     * @param row what it measured.
     * @param round its round, from 0.
     * @param orderInRound its place in the round, from 0.
     * @param outcome what became of it.
     */
    public void add(final Row row, final int round, final int orderInRound, final ForkOutcome outcome) {
        final int index = forks.size();
        final RunResult result = outcome.result();
        if (result != null) {
            jvms.computeIfAbsent(row.variant(), variant -> ForkJvm.describe(result.getParams()));
        }
        final boolean isKept = result != null && isWritten(() -> folder.writeFork(index, result));
        if (!outcome.server().isEmpty()) {
            servers.put(row.variant(), outcome.server());
        }
        noise.add(new NoiseFile.Fork(index, row.benchmark(), row.params(), outcome.noise()));
        forks.add(new Manifest.Fork(
                index,
                round,
                orderInRound,
                isKept ? RunFolder.forkFile(index) : "",
                row.benchmark(),
                row.params(),
                isKept ? "OK" : "FAILED",
                outcome.isOk() && !isKept ? "its results are lost: " + unwritable : outcome.reason(),
                outcome.startedAt().toString(),
                outcome.endedAt().toString(),
                outcome.notes()));
        isWritten(this::save);
        isWritten(() -> folder.writeNoise(new NoiseFile(NoiseFile.SCHEMA, List.copyOf(noise))));
        isWritten(() -> folder.redactHistograms(index));
        if (result != null && isKept && unwritable.isEmpty()) {
            final List<BenchmarkResult> forksOfRow = results.computeIfAbsent(row, any -> new ArrayList<>());
            for (final BenchmarkResult fork : result.getBenchmarkResults()) {
                final boolean isSliced = fork.getIterationResults().stream()
                        .anyMatch(iteration -> iteration.getSecondaryResults().containsKey(Slices.DURATION));
                forksOfRow.add(isSliced ? JmhJson.condensed(fork) : fork);
            }
            isWritten(() -> folder.writeMerged(row.benchmark(), row.params(), forksOfRow));
        }
    }

    /** Writes, if it must be with the space that was set aside. */
    private boolean isWritten(final Runnable write) {
        try {
            write.run();
            return true;
        } catch (final UncheckedIOException e) {
            if (!unwritable.isEmpty()) {
                return false;
            }
            unwritable = String.valueOf(e.getMessage());
            folder.releaseSpace();
            return isWritten(write);
        }
    }

    void giveUp(final Row row, final String reason) {
        leftOut.add(new Manifest.LeftOut(row.subject(), row.measure() + " failed repeatedly: " + reason));
    }

    /**
     * Says how far a sweep has come; written with the next fork.
     *
     * @param found what it has found so far.
     */
    public void onSweep(final Manifest.Sweep found) {
        sweep = found;
    }

    /** Records the state of a sequential run and the rounds that it now plans; written with the next fork. */
    void onStopping(final Stopping state, final int rounds) {
        stopping = state;
        plannedRounds = rounds;
    }

    /** A round was run to its end. */
    public void onRoundEnd() {
        finishedRounds++;
    }

    /**
     * Writes the manifest of a run that is over.
     *
     * @param isComplete false if it was interrupted.
     * @param reason why, or empty.
     */
    public void finish(final boolean isComplete, final String reason) {
        folder.releaseSpace();
        isWritten(() -> write(isComplete, reason));
    }

    /**
     * Why a run that was stopped has no more forks.
     *
     * @param forks how many it has, as a phrase.
     * @param unwritable what could not be written; empty if the run was interrupted.
     */
    public static String stopped(final String forks, final String unwritable) {
        return unwritable.isEmpty() ? "interrupted after " + forks : "stopped after " + forks + ": " + unwritable;
    }

    private Map<String, String> jvm(final String variant) {
        return jvms.getOrDefault(variant, Map.of());
    }

    private Map<String, String> server(final String variant) {
        return servers.getOrDefault(variant, Map.of("server", "unavailable: no server process reported its metadata"));
    }

    private void save() {
        write(false, RUNNING);
    }

    private void write(final boolean isComplete, final String reason) {
        final String first = plan.variants().get(0).name();
        folder.writeManifest(new Manifest(
                Manifest.SCHEMA,
                facts.label(),
                isComplete,
                reason,
                facts.startedAt().toString(),
                Instant.now().toString(),
                facts.profile(),
                facts.topology(),
                facts.commandLine(),
                facts.build(),
                facts.host(),
                jvm(first),
                server(first),
                facts.impairment(),
                new Manifest.Rounds(plannedRounds, finishedRounds, plan.seed()),
                facts.transports(),
                List.copyOf(leftOut),
                facts.probes().values(),
                facts.probes().notes(),
                List.copyOf(forks),
                stopping,
                sweep,
                plan.baseline(),
                facts.variants().stream()
                        .map(entry -> entry.withJvms(jvm(entry.name()), server(entry.name())))
                        .toList(),
                plan.valueOrder(),
                Suites.plugged()));
    }

    /**
     * What became of one fork.
     *
     * @param result its result, or null if it failed.
     * @param reason why it failed, in one line, or empty.
     * @param notes how it was set up.
     * @param noise what disturbed each of its measured iterations, an array.
     * @param server what its server told of itself, if it was the first to be asked.
     * @param startedAt when it started.
     * @param endedAt when it ended.
     */
    public record ForkOutcome(
            @Nullable RunResult result,
            String reason,
            Map<String, String> notes,
            JsonNode noise,
            Map<String, String> server,
            Instant startedAt,
            Instant endedAt) {
        /**
         * Whether it ended well.
         *
         * @return true if it has a result.
         */
        public boolean isOk() {
            return result != null;
        }

        /**
         * The same with more notes.
         *
         * @param more name to text.
         */
        public ForkOutcome withNotes(final Map<String, String> more) {
            final Map<String, String> all = new TreeMap<>(notes);
            all.putAll(more);
            return new ForkOutcome(result, reason, all, noise, server, startedAt, endedAt);
        }

        /**
         * Of a fork that did not end because the run did.
         *
         * @return the same without a result.
         */
        public ForkOutcome interrupted() {
            return new ForkOutcome(null, "interrupted", notes, noise, server, startedAt, Instant.now());
        }
    }
}
