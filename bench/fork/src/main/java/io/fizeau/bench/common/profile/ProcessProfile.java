package io.fizeau.bench.common.profile;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Json;
import java.util.Map;
import tools.jackson.core.JacksonException;

/**
 * The profile of one process during the measurement iterations of one fork. Immutable.
 *
 * @param profiler the profiler's name.
 * @param fallbackReason why async-profiler could not be used; empty if it was used.
 * @param nsPerSample the mean CPU time that a sample represents.
 * @param contextSwitches the context switches of all threads; -1 if unavailable.
 * @param allocatedBytes the heap allocation of all threads, except those that control the measurement.
 * @param stacks the CPU time in nanoseconds by collapsed stack.
 */
public record ProcessProfile(
        String profiler,
        String fallbackReason,
        long nsPerSample,
        long contextSwitches,
        long allocatedBytes,
        Map<String, Long> stacks) {

    /** Returns a copy with another allocation. */
    public ProcessProfile withAllocatedBytes(final long bytes) {
        return new ProcessProfile(profiler, fallbackReason, nsPerSample, contextSwitches, bytes, stacks);
    }

    /** Formats the profile as one line. */
    public String format() {
        return Json.MAPPER.valueToTree(this).toString();
    }

    /** Parses the result of {@link #format()}, and throws a {@link TransportException} with any other text. */
    public static ProcessProfile parse(final String line) {
        try {
            return Json.MAPPER.readValue(line, ProcessProfile.class);
        } catch (final JacksonException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "the server has no profile: " + line, e);
        }
    }
}
