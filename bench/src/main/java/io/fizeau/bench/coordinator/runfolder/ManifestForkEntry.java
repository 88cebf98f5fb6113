package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Note;
import java.util.List;
import java.util.Map;

/**
 * A fork in the run manifest: the execution of one row in one round.
 *
 * @param index the zero-based position in execution order. Dropped forks leave gaps.
 * @param round the zero-based round.
 * @param orderInRound the zero-based position within the round.
 * @param file the result file relative to the run folder, or empty.
 * @param benchmark the fully qualified benchmark name.
 * @param params the benchmark parameters.
 * @param status {@code OK} or {@code FAILED}.
 * @param reason the cause of the failure, or empty.
 * @param startedAt the start time.
 * @param endedAt the end time.
 * @param notes additional metadata, such as the CPU affinity of its threads.
 * @param findings what the fork reported about itself.
 */
public record ManifestForkEntry(
        int index,
        int round,
        int orderInRound,
        String file,
        String benchmark,
        Map<String, String> params,
        String status,
        String reason,
        String startedAt,
        String endedAt,
        Map<Note, String> notes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ForkFinding> findings) {}
