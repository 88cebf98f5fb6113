package io.fizeau.bench.engine;

import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;

/**
 * The outcome of one fork.
 *
 * @param result the result, or null if the fork failed.
 * @param reason the cause of the failure in one line, or empty.
 * @param notes metadata about its setup.
 * @param findings what the fork reported about itself.
 * @param serverMetadata the JVM metadata of a server that the fork started, or an empty map.
 * @param files its histogram logs and tables, in a temporary directory of its own. Their names start with a number.
 * @param startedAt the start time.
 * @param endedAt the end time.
 */
public record ForkOutcome(
        @Nullable RunResult result,
        String reason,
        Map<Note, String> notes,
        List<ForkFinding> findings,
        Map<String, String> serverMetadata,
        List<Path> files,
        Instant startedAt,
        Instant endedAt) {
    /** Returns whether the fork produced a result. */
    public boolean isOk() {
        return result != null;
    }

    /** Returns whether the fork saw corruption, loss or a safety violation. Such a fork is never discarded. */
    public boolean hasViolation() {
        return findings.stream().anyMatch(ForkFinding::violates);
    }

    /** Returns a copy with additional notes. */
    public ForkOutcome withNotes(final Map<Note, String> extraNotes) {
        final Map<Note, String> merged = new TreeMap<>(notes);
        merged.putAll(extraNotes);
        return new ForkOutcome(result, reason, merged, findings, serverMetadata, files, startedAt, endedAt);
    }

    /** Returns a copy with other files. */
    public ForkOutcome withFiles(final List<Path> newFiles) {
        return new ForkOutcome(result, reason, notes, findings, serverMetadata, newFiles, startedAt, endedAt);
    }

    /** Returns a copy with other findings. */
    public ForkOutcome withFindings(final List<ForkFinding> newFindings) {
        return new ForkOutcome(result, reason, notes, newFindings, serverMetadata, files, startedAt, endedAt);
    }

    /** Returns a copy with another result, or else with the reason why there is none. */
    public ForkOutcome withResult(final @Nullable RunResult newResult, final String failure) {
        return new ForkOutcome(newResult, failure, notes, findings, serverMetadata, files, startedAt, endedAt);
    }

    /** Returns the reason for the failure of a fork, iteration or slice that exceeded its timeout. */
    public static String timeoutReason(final String subject, final Duration timeout) {
        return subject + " was killed at its time limit of " + timeout.toSeconds()
                + " s: jmh.log in the run folder has its output; '-- -to TIME' sets the limit of an iteration";
    }

    /** Returns a copy without a result, for a fork that was aborted because the run was interrupted. */
    public ForkOutcome asInterrupted() {
        return new ForkOutcome(
                        null, "interrupted", notes, findings, serverMetadata, List.of(), startedAt, Instant.now())
                .withNotes(Map.of(Notes.INTERRUPTED, "true"));
    }

    /** Returns whether the fork produced a result, and saw no violation. */
    boolean isSound() {
        return isOk() && !hasViolation();
    }

    /** Returns whether the fork reported that slices distort it, or that it cannot have them. */
    boolean isDueToSlices() {
        return notes.containsKey(Notes.UNSLICED) || notes.containsKey(Notes.SLICE_DISTORTION);
    }

    boolean failedRegardlessOfSlices() {
        return !isOk() && !isDueToSlices();
    }

    /** Returns the time during which at least one of the forks was running. */
    static Duration wallClockTime(final Collection<ForkOutcome> forks) {
        Duration elapsedTime = Duration.ZERO;
        Instant coveredEnd = Instant.MIN;
        for (final ForkOutcome fork : forks.stream()
                .sorted(Comparator.comparing(ForkOutcome::startedAt))
                .toList()) {
            final Instant coveredStart = Collections.max(List.of(coveredEnd, fork.startedAt()));
            coveredEnd = Collections.max(List.of(coveredStart, fork.endedAt()));
            elapsedTime = elapsedTime.plus(Duration.between(coveredStart, coveredEnd));
        }
        return elapsedTime;
    }
}
