package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A measured transport in the run manifest.
 *
 * @param spec the spec string.
 * @param name the transport's name.
 * @param guarantees the labels of the transport's guarantees.
 * @param waitStrategy the wait strategy: {@code spinning}, {@code blocking} or {@code library threads}. Only transports
 *     with the same wait strategy are compared.
 * @param available whether the transport can run on this host.
 * @param reason why the transport is unavailable, or empty.
 * @param tck the TCK result.
 * @param plugin whether the transport or one of its layers comes from a plug-in of the user, not from a bundled one.
 * @param baseSpec the spec without layers and built-in security; null if the transport has neither.
 * @param serverOptions the names of the transport's options that describe the server or the request.
 * @param titleOption the option whose value stands for the transport in a title; null if there is none.
 */
public record MeasuredTransportEntry(
        String spec,
        String name,
        List<String> guarantees,
        String waitStrategy,
        boolean available,
        String reason,
        TckEntry tck,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean plugin,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String baseSpec,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> serverOptions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String titleOption) {}
