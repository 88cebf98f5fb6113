package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The manifest entry of one fork.
 *
 * @param index the position in execution order, from 0. Dropped forks leave gaps.
 * @param round the round, from 0; the forks of a round ran close together in time.
 * @param orderInRound the position within the round, from 0.
 * @param file the JMH JSON file, relative to the run folder; empty if there is none.
 * @param key the row that the fork measured.
 * @param ok false if the fork failed.
 * @param reason the failure reason, otherwise empty.
 * @param startedAt the start time in ISO 8601, as is {@code endedAt}; empty if it is unknown.
 * @param notes additional metadata, such as the CPU affinity.
 * @param findings what the fork reported about itself, also if it failed.
 */
public record ForkEntry(
        int index,
        int round,
        int orderInRound,
        String file,
        @JsonUnwrapped RowKey key,
        @JsonIgnore boolean ok,
        String reason,
        String startedAt,
        String endedAt,
        Map<Note, String> notes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ForkFinding> findings) {
    static final String OK = "OK";

    /** A longer one comes from a damaged file or a wrong clock. */
    private static final Duration MAX_DURATION = Duration.ofDays(365);

    @JsonProperty
    String status() {
        return ok ? OK : "FAILED";
    }

    /** Returns the time from its start to its end, which includes the slices of other forks; empty if it is unknown. */
    public Optional<Duration> duration() {
        try {
            return Optional.of(Duration.between(Instant.parse(startedAt), Instant.parse(endedAt)))
                    .filter(duration -> !duration.isNegative() && duration.compareTo(MAX_DURATION) < 0);
        } catch (final DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns a copy that has failed. */
    ForkEntry failed(final String why) {
        return new ForkEntry(index, round, orderInRound, file, key, false, why, startedAt, endedAt, notes, findings);
    }

    /** Returns whether the fork saw corruption, loss or a safety violation. */
    public boolean hasViolation() {
        return findings.stream().anyMatch(ForkFinding::violates);
    }

    /** Returns a copy with further findings. */
    ForkEntry withFindings(final List<ForkFinding> further) {
        final List<ForkFinding> all =
                Stream.concat(findings.stream(), further.stream()).toList();
        return new ForkEntry(index, round, orderInRound, file, key, ok, reason, startedAt, endedAt, notes, all);
    }
}
