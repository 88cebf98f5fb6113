package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The manifest entry of one transport.
 *
 * @param spec the requested spec, which is also the value of the parameter {@code transport}.
 * @param name the transport name without options or layers.
 * @param guarantees the guarantees that the transport gives with these settings.
 * @param waitStrategy {@code spinning}, {@code blocking}, or {@code library threads} (the library's own threads block
 *     while the caller polls). Only transports with the same wait strategy are compared.
 * @param available false if the transport cannot run on this host.
 * @param reason the reason why the transport is unavailable, otherwise empty.
 * @param tck the TCK result.
 * @param plugin whether the transport or one of its layers comes from a plug-in of the user.
 * @param baseSpec the spec without layers and built-in security; empty if the spec has neither.
 * @param serverOptions the names of the transport's options that describe the server or the request.
 * @param titleOption the option whose value stands for the transport in a title; empty if there is none.
 * @param tunedFrom the spec with which a tuning compares this combination of options; empty for any other, and for that spec itself.
 */
public record ManifestTransport(
        String spec,
        String name,
        List<String> guarantees,
        String waitStrategy,
        boolean available,
        String reason,
        TckOutcome tck,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean plugin,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String baseSpec,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> serverOptions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String titleOption,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String tunedFrom) {}
