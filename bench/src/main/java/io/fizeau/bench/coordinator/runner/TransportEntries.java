package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Creates the manifest's entries for transports. */
public final class TransportEntries {
    private static final ObjectMapper JSON = new ObjectMapper();

    private TransportEntries() {}

    /** Returns the entries of transports of this build. */
    public static List<Manifest.TransportEntry> of(
            final List<ConfiguredTransport> transports, final Function<ConfiguredTransport, Manifest.Kit> verdicts) {
        return transports.stream()
                .map(transport -> of(
                        Transports.installed(),
                        transport,
                        BuildStatement.transport(transport),
                        verdicts.apply(transport)))
                .toList();
    }

    /**
     * One of them.
     *
     * @param transport what this build makes of its spec.
     * @param statement what its build says of it.
     * @param kit what that build's kit says.
     */
    static Manifest.TransportEntry of(
            final Transports registry,
            final ConfiguredTransport transport,
            final Map<String, Object> statement,
            final Manifest.Kit kit) {
        final Map<String, Object> fields = new LinkedHashMap<>(statement);
        fields.put("kit", kit);
        registry.bare(transport)
                .ifPresent(bare -> fields.put("bare", bare.spec().text()));
        return JSON.convertValue(fields, Manifest.TransportEntry.class);
    }
}
