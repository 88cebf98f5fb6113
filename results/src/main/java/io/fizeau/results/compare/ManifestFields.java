package io.fizeau.results.compare;

import io.fizeau.results.run.HostFields;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestTransport;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Extracts the manifest fields that two comparable runs should share: host, build and JDK. Excludes values that change
 * with every run, such as times and load, and those that {@link JvmDifferences} compares by row. Stateless.
 */
final class ManifestFields {
    /** The prefix of the per-transport fields. */
    static final String TRANSPORTS_PREFIX = "transports.";

    /** The entries of the manifest's JVM that a row does not have. */
    private static final Set<String> JDK_FIELDS = Set.of("executable", "vmVersion", JvmDescription.ENVIRONMENT_KEY);

    /** Fields that vary without any configuration change. */
    private static final Set<String> VOLATILE_FIELDS = Set.of(
            "host.cgroup",
            "host." + HostFields.CLOCK_RESOLUTION,
            "host.cpuMhzNow",
            "host.loadAverage",
            "host.pressureCpu",
            "host.pressureMemory",
            "host.pressureIo",
            "host.devShmFreeBytes",
            "host.tmpFreeBytes",
            "host.memoryFree",
            "host.memoryAvailable",
            "host.uptime");

    private ManifestFields() {}

    static Map<String, String> of(final Manifest manifest) {
        final Map<String, String> fields = new TreeMap<>();
        put(fields, "topology", manifest.topology());
        put(fields, "impairment", manifest.impairment());
        manifest.networkPath().ifPresent(path -> put(fields, "path", path.description()));
        put(fields, "preset", manifest.preset());
        put(
                fields,
                "rounds",
                manifest.rounds().planned() == 0 ? "" : "" + manifest.rounds().planned());
        putAll(fields, "build.", manifest.build());
        putAll(fields, "host.", manifest.host());
        JDK_FIELDS.forEach(name -> put(fields, "jvm." + name, manifest.jvm().getOrDefault(name, "")));
        for (final ManifestTransport transport : manifest.transports()) {
            final String name = TRANSPORTS_PREFIX + transport.spec() + '.';
            fields.put(name + "waitStrategy", transport.waitStrategy());
            put(fields, name + "guarantees", String.join(", ", transport.guarantees()));
        }
        fields.keySet().removeAll(VOLATILE_FIELDS);
        return fields;
    }

    private static void put(final Map<String, String> fields, final String name, final String value) {
        if (!value.isEmpty()) {
            fields.put(name, value);
        }
    }

    private static void putAll(
            final Map<String, String> fields, final String prefix, final Map<String, String> values) {
        values.forEach((name, value) -> put(fields, prefix + name, value));
    }
}
