package io.fizeau.results.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The manifest entry of one fork.
 *
 * @param index the position in execution order, from 0.
 * @param round the round, from 0; the forks of a round ran close together in time.
 * @param file the JMH JSON file, relative to the run folder.
 * @param key the row that the fork measured.
 * @param ok false if the fork failed.
 * @param reason the failure reason, otherwise empty.
 * @param notes additional metadata, such as the CPU affinity.
 * @param findings what the fork reported about itself, also if it failed.
 * @param duration the time from its start to its end, which includes the slices of other forks; empty if it is unknown.
 */
public record ForkEntry(
        int index,
        int round,
        String file,
        RowKey key,
        boolean ok,
        String reason,
        Map<Note, String> notes,
        List<ForkFinding> findings,
        Optional<Duration> duration) {

    /** Returns whether the fork saw corruption, loss or a safety violation. */
    public boolean hasViolation() {
        return findings.stream().anyMatch(ForkFinding::violates);
    }

    /** Returns a copy with further findings. */
    ForkEntry withFindings(final List<ForkFinding> further) {
        final List<ForkFinding> all =
                Stream.concat(findings.stream(), further.stream()).toList();
        return new ForkEntry(index, round, file, key, ok, reason, notes, all, duration);
    }
}
