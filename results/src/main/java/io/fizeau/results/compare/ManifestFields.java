package io.fizeau.results.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fizeau.results.document.Json;
import io.fizeau.results.metric.ClockResolution;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestTransport;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Extracts the manifest fields that two comparable runs should share: host, build and JVM. Excludes values that change
 * with every run, such as times, load and temporary paths. Stateless.
 */
final class ManifestFields {
    /** The prefix of the per-transport fields. */
    static final String TRANSPORTS_PREFIX = "transports.";

    /** Fields that vary without any configuration change. */
    private static final Set<String> VOLATILE_FIELDS = Set.of(
            "host.cgroup",
            "host." + ClockResolution.HOST_FIELD,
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
        put(fields, "preset", manifest.preset());
        put(
                fields,
                "rounds",
                manifest.rounds().planned() == 0 ? "" : "" + manifest.rounds().planned());
        putAll(fields, "build.", manifest.build());
        putAll(fields, "host.", manifest.host());
        putAll(fields, "jvm.", manifest.jvm());
        fields.remove("jvm." + JvmDescription.OPTIONS_KEY); // jvm.arguments includes them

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
        values.forEach((name, value) -> {
            if (value.startsWith("{")) {
                putNested(fields, prefix + name, value);
            } else {
                put(fields, prefix + name, name.equals("arguments") ? withoutHarnessPaths(value) : value);
            }
        });
    }

    /** Flattens a nested object, such as the library versions, which the manifest holds as JSON text. */
    private static void putNested(final Map<String, String> fields, final String name, final String json) {
        try {
            Json.MAPPER
                    .readTree(json)
                    .properties()
                    .forEach(e ->
                            put(fields, name + '.' + e.getKey(), e.getValue().asText()));
        } catch (final JsonProcessingException e) {
            put(fields, name, json);
        }
    }

    /** Removes the system properties through which the harness passes file paths to its forks. */
    private static String withoutHarnessPaths(final String arguments) {
        return Arrays.stream(arguments.split(" ", -1))
                .filter(argument -> !argument.matches("-Dfizeau\\.[A-Za-z]+=/.*"))
                .collect(Collectors.joining(" "));
    }
}
