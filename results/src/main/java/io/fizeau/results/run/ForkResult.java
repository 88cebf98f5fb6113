package io.fizeau.results.run;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One fork of a row and its results.
 *
 * @param entry the manifest entry; its {@code ok} is also false if the result file is unusable.
 * @param result JMH's result; empty for a failed fork.
 * @param indexInResult the index of this fork in {@code result}; 0 in a run folder, where each file holds one fork.
 * @param latencies the recorded histograms; available only in a run folder.
 */
public record ForkResult(ForkEntry entry, Optional<JmhResult> result, int indexInResult, RecordedLatencies latencies) {
    /** A transport's own threads receive if it has any, or else the receivers of an open loop, or else the benchmark's thread. */
    private static final List<Note> CLIENT_WAIT_NOTES =
            List.of(Notes.CLIENT_TRANSPORT_WAITS, Notes.CLIENT_RECEIVERS_WAIT, Notes.WAITS.client());

    /** The note of a server that is not Fizeau's. */
    private static final String UNKNOWN_WAITS = "unknown";

    /** Creates a fork without histogram logs. */
    public ForkResult(final ForkEntry entry, final Optional<JmhResult> result, final int indexInResult) {
        this(entry, result, indexInResult, RecordedLatencies.NONE);
    }

    /** Returns the data of the primary result; empty for a failed fork. */
    public Optional<ForkData> primary() {
        return result.flatMap(r -> data(r.primary()));
    }

    /**
     * Returns the value of a note (a metadata entry in the manifest) of this fork, or an empty string if it is absent.
     */
    public String note(final Note note) {
        return entry.notes().getOrDefault(note, "");
    }

    /** Returns how the receiving threads waited for messages, as client/server if the two differ; empty if that is unknown. */
    public String waitStrategy() {
        final String client = CLIENT_WAIT_NOTES.stream()
                .map(this::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse("");
        return Stream.of(client, note(Notes.WAITS.server()))
                .filter(note -> !note.isEmpty() && !note.equals(UNKNOWN_WAITS))
                .distinct()
                .collect(Collectors.joining("/"));
    }

    /** Returns all samples of the primary result; empty if JMH wrote no histograms. */
    public Samples samples() {
        return primary().map(ForkData::mergedSamples).orElse(Samples.NONE);
    }

    /** Returns the number of measurement iterations; 0 for a failed fork. */
    public int iterationCount() {
        return primary().map(data -> data.iterations().size()).orElse(0);
    }

    /** Returns the data of a secondary result; empty if it is absent or the fork failed. */
    public Optional<ForkData> secondary(final String label) {
        return result.flatMap(r -> r.secondary(label)).flatMap(this::data);
    }

    private Optional<ForkData> data(final JmhMetric metric) {
        return indexInResult < metric.forks().size()
                ? Optional.of(metric.forks().get(indexInResult))
                : Optional.empty();
    }
}
