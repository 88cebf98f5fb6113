package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A measured transport in the run manifest.
 *
 * @param spec the spec string.
 * @param name the transport's name.
 * @param guarantees the labels of its guarantees.
 * @param maxMessageBytes the max message size.
 * @param waitStrategy the wait strategy: {@code spinning}, {@code blocking} or {@code library threads}. Only transports
 *     with the same one are compared.
 * @param crossProcess false for the noise floor of the harness.
 * @param datagrams whether it sends datagrams, which a host may drop.
 * @param available whether it can run on this host.
 * @param reason why it is unavailable, or empty.
 * @param tck the TCK result.
 * @param baseSpec its spec without layers and built-in security; null if it has neither.
 */
public record MeasuredTransportEntry(
        String spec,
        String name,
        List<String> guarantees,
        int maxMessageBytes,
        String waitStrategy,
        boolean crossProcess,
        boolean datagrams,
        boolean available,
        String reason,
        TckEntry tck,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String baseSpec) {}
