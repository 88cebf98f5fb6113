package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.TckOutcome;
import io.fizeau.transports.http.HttpClientOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Creates the manifest's entries for transports. */
final class TransportEntries {

    private TransportEntries() {}

    /**
     * Returns the entry of one transport.
     *
     * @param transport the spec as resolved by this build.
     * @param metadata the metadata reported by the transport's own build.
     * @param tckResult the TCK result of that build.
     * @param pluginNames the transports and layers that the plug-ins of the user provide.
     * @param tunedFrom see {@link ManifestTransport#tunedFrom()}.
     */
    static ManifestTransport of(
            final Transports registry,
            final ConfiguredTransport transport,
            final Map<String, Object> metadata,
            final TckOutcome tckResult,
            final Set<String> pluginNames,
            final String tunedFrom) {
        final Map<String, Object> fields = new LinkedHashMap<>(metadata);
        fields.put("tck", tckResult);
        fields.put("plugin", usesPlugin(transport, pluginNames));
        fields.put(
                "baseSpec",
                registry.baselineOf(transport)
                        .map(baseline -> baseline.spec().text())
                        .orElse(""));
        fields.put("serverOptions", ServerSpecs.optionNames(transport.transport()));
        final boolean hasUrl = transport.transport().options().contains(HttpClientOptions.URL);
        fields.put("titleOption", hasUrl ? HttpClientOptions.URL.name() : "");
        fields.put("tunedFrom", tunedFrom);
        return Json.MAPPER.convertValue(fields, ManifestTransport.class);
    }

    /** Returns whether the transport or one of its layers has one of the names. */
    static boolean usesPlugin(final ConfiguredTransport transport, final Set<String> pluginNames) {
        return pluginNames.contains(transport.spec().transport().name())
                || transport.spec().layers().stream().anyMatch(layer -> pluginNames.contains(layer.name()));
    }
}
