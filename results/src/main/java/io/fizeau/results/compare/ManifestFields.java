package io.fizeau.results.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.TransportEntry;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a manifest says that two runs ought to share: machine, build and JVM, by name. What is new with every run,
 * such as a time, a load or a temporary path, is left out. Stateless.
 */
final class ManifestFields {
    /** How the fields of each transport begin. */
    static final String TRANSPORTS = "transports.";

    /** What changes from one moment to the next without anybody changing it. */
    private static final Set<String> MOMENTARY = Set.of(
            "host.cgroup",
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
        put(fields, "profile", manifest.profile());
        put(
                fields,
                "rounds",
                manifest.rounds().planned() == 0 ? "" : "" + manifest.rounds().planned());
        putAll(fields, "build.", manifest.build());
        putAll(fields, "host.", manifest.host());
        putAll(fields, "jvm.", manifest.jvm());

        for (final TransportEntry transport : manifest.transports()) {
            final String name = TRANSPORTS + transport.spec() + '.';
            fields.put(name + "waitStrategy", transport.regime());
            put(fields, name + "guarantees", String.join(", ", transport.guarantees()));
        }
        fields.keySet().removeAll(MOMENTARY);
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
                nested(fields, prefix + name, value);
            } else {
                put(fields, prefix + name, name.equals("arguments") ? withoutOwnPaths(value) : value);
            }
        });
    }

    /** Objects within the manifest are read as their JSON, for example the versions of the libraries. */
    private static void nested(final Map<String, String> fields, final String name, final String json) {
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

    /** The harness hands its forks files of their own, by properties that say where. */
    private static String withoutOwnPaths(final String arguments) {
        return Arrays.stream(arguments.split(" ", -1))
                .filter(argument -> !argument.matches("-Dfizeau\\.[A-Za-z]+=/.*"))
                .collect(Collectors.joining(" "));
    }
}
