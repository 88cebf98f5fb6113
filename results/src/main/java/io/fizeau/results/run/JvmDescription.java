package io.fizeau.results.run;

import io.fizeau.results.document.Document;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The JVM that a fork reported.
 *
 * @param version the Java version; empty if unknown.
 * @param collector such as {@code G1} or {@code ZGC}; empty if unknown.
 * @param options the JVM options without the harness's defaults.
 */
public record JvmDescription(String version, String collector, List<String> options) {
    private static final Pattern HARNESS_OPTION = Pattern.compile(
            "|--add-opens=java\\.base/jdk\\.internal\\.misc=ALL-UNNAMED|--enable-native-access=ALL-UNNAMED"
                    + "|-XX:\\+UseSerialGC|-Xm[sx]512m|-XX:CompileCommand=(quiet|.*_jmhTest::.*)|-Dfizeau\\..*"
                    + "|-XX:(Tier4InvocationThreshold=500|Tier4MinInvocationThreshold=300|Tier3InvokeNotifyFreqLog=8)"
                    + "|-XX:(SharedArchiveFile|ArchiveClassesAtExit)=.*|-Xlog:cds=off");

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
                Arrays.stream(valueOrEmpty(jvm, "arguments").split(" ", -1))
                        .filter(option -> !HARNESS_OPTION.matcher(option).matches())
                        .toList());
    }

    /** Returns a text such as {@code JDK 21.0.2, ZGC, -XX:+UseZGC}; empty if nothing is known. */
    public String text() {
        return Document.joinNonEmpty(
                ", ", version.isEmpty() ? "" : "JDK " + version, collector, String.join(" ", options));
    }

    private static String valueOrEmpty(final Map<String, String> jvm, final String name) {
        final String value = jvm.getOrDefault(name, "").strip();
        return value.startsWith("unavailable") ? "" : value;
    }
}
