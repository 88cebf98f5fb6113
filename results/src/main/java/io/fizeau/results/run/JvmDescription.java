package io.fizeau.results.run;

import io.fizeau.results.document.Document;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The JVM that a fork reported.
 *
 * @param version the Java version; empty if unknown.
 * @param collector such as {@code G1} or {@code ZGC}; empty if unknown.
 * @param options the JVM options without the harness's defaults.
 */
public record JvmDescription(String version, String collector, List<String> options) {
    /** The key of a JVM's arguments that the harness did not add. A manifest omits it if there are none. */
    public static final String OPTIONS_KEY = "nonDefaultArguments";

    /** Reads the {@code jvm} or {@code server} entry of a manifest or a variant. */
    public static JvmDescription of(final Map<String, String> jvm) {
        final String collector = valueOrEmpty(jvm, "collector");
        return new JvmDescription(
                valueOrEmpty(jvm, "javaVersion"),
                switch (collector) {
                    case "Z" -> "ZGC";
                    case "Serial", "Parallel" -> collector + " GC";
                    default -> collector;
                },
                Arrays.stream(valueOrEmpty(jvm, OPTIONS_KEY).split(" ", -1))
                        .filter(option -> !option.isEmpty())
                        .toList());
    }

    /** Returns a text such as {@code JDK 21.0.2, ZGC, -XX:+UseZGC}; empty if nothing is known. */
    public String text() {
        return Document.joinNonEmpty(
                ", ", version.isEmpty() ? "" : "JDK " + version, collector, String.join(" ", options));
    }

    static String valueOrEmpty(final Map<String, String> jvm, final String name) {
        final String value = jvm.getOrDefault(name, "").strip();
        return value.startsWith("unavailable") ? "" : value;
    }
}
