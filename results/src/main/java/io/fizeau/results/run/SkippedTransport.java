package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A transport that was not measured, or a benchmark of a jar that was not compared.
 *
 * @param spec the spec string, or the name of the benchmark.
 * @param reason a one-line explanation.
 * @param blocksGate whether the regression gate cannot pass without it.
 */
public record SkippedTransport(
        String spec,
        String reason,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean blocksGate) {

    /** Creates an entry that does not affect the regression gate. */
    public SkippedTransport(final String spec, final String reason) {
        this(spec, reason, false);
    }
}
