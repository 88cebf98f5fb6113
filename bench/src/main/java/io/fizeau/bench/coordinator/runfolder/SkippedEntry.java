package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A skipped transport in the run manifest.
 *
 * @param spec the spec string.
 * @param reason a one-line explanation.
 * @param blocksGate whether the regression gate cannot pass without it.
 */
public record SkippedEntry(
        String spec,
        String reason,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean blocksGate) {

    /** Creates an entry that does not affect the regression gate. */
    public SkippedEntry(final String spec, final String reason) {
        this(spec, reason, false);
    }
}
