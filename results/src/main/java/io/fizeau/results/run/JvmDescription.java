package io.fizeau.results.run;

import io.fizeau.results.document.Phrases;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JVM of a client or a server. A suite or a benchmark can change its options, collector and heap, so these belong to a
 * row: see {@link Row#jvm()}. The texts are untrusted. Immutable.
 *
 * @param version the Java version; empty if unknown.
 * @param vmName such as {@code OpenJDK 64-Bit Server VM}; empty if unknown.
 * @param collector such as {@code G1} or {@code ZGC}; empty if unknown.
 * @param maxHeapBytes the maximum heap size, rounded down to whole MiB; empty if unknown.
 * @param options the JVM options in command line order, without those that pass the harness's temporary files.
 */
public record JvmDescription(
        String version, String vmName, String collector, OptionalLong maxHeapBytes, List<String> options) {
    /** The key of all arguments in a manifest's entry for a JVM. */
    public static final String ARGUMENTS_KEY = "arguments";

    /** The key of a JVM's arguments that the harness did not add. A manifest omits it if there are none. */
    public static final String OPTIONS_KEY = "nonDefaultArguments";

    /** The key of the flags that environment variables set. A manifest omits it if there are none. */
    public static final String ENVIRONMENT_KEY = "environmentFlags";

    private static final Pattern NOTE = Pattern.compile("(\\S+) (?:unknown GC|(\\w+)) heap (\\d{1,9})m");

    /** {@code --redact} can shorten a path to one that starts with a dot or a tilde. The network path and the server's host are in the manifest. */
    private static final Pattern HARNESS_PATH = Pattern.compile("-Dfizeau\\.([A-Za-z]+=[.~]?/|path=|serverShm=).*");

    /** Copies the options. */
    public JvmDescription {
        options = List.copyOf(options);
    }

    /**
     * Reads the {@code jvm} or {@code server} entry of a manifest or a variant. The result has no heap size, and only the
     * options that are not defaults of the harness.
     */
    public static JvmDescription of(final Map<String, String> jvm) {
        return new JvmDescription(
                valueOrEmpty(jvm, "javaVersion"),
                valueOrEmpty(jvm, "vmName"),
                collectorName(valueOrEmpty(jvm, "collector")),
                OptionalLong.empty(),
                words(valueOrEmpty(jvm, OPTIONS_KEY)));
    }

    /** Returns the JVM that ran a fork; empty if the fork failed, or its result does not describe the JVM. */
    static Optional<JvmDescription> ofClient(final ForkResult fork) {
        return fork.result()
                .filter(result ->
                        !result.jdkVersion().isEmpty() || !result.jvmArgs().isEmpty())
                .map(result -> {
                    final JvmDescription noted = ofNote(fork.note(Notes.JVM.client()), result.jvmArgs());
                    return new JvmDescription(
                            result.jdkVersion(),
                            result.conditions().getOrDefault(JmhResult.VM, ""),
                            noted.collector,
                            noted.maxHeapBytes,
                            noted.options);
                });
    }

    /** Returns the JVM of a fork's server; empty if the fork started none. */
    static Optional<JvmDescription> ofServer(final ForkResult fork) {
        return Optional.of(fork.note(Notes.JVM.server()))
                .filter(note -> !note.isEmpty())
                .map(note -> ofNote(note, words(fork.note(Notes.JVM_ARGS.server()))));
    }

    private static JvmDescription ofNote(final String note, final List<String> arguments) {
        final List<String> options = arguments.stream()
                .filter(HARNESS_PATH.asMatchPredicate().negate())
                .toList();
        final Matcher matcher = NOTE.matcher(note);
        if (!matcher.matches()) {
            return new JvmDescription("", "", "", OptionalLong.empty(), options);
        }
        return new JvmDescription(
                matcher.group(1),
                "",
                matcher.group(2) == null ? "" : collectorName(matcher.group(2)),
                OptionalLong.of(Long.parseLong(matcher.group(3)) << 20),
                options);
    }

    /** Returns what both JVMs have in common. A property that differs is unknown in the result. */
    public JvmDescription sharedWith(final JvmDescription other) {
        return new JvmDescription(
                version.equals(other.version) ? version : "",
                vmName.equals(other.vmName) ? vmName : "",
                collector.equals(other.collector) ? collector : "",
                maxHeapBytes.equals(other.maxHeapBytes) ? maxHeapBytes : OptionalLong.empty(),
                shared(options, other.options));
    }

    /** Returns what two of a manifest's entries for a JVM have in common: the equal values, and the options of both. */
    public static Map<String, String> sharedEntries(final Map<String, String> first, final Map<String, String> second) {
        final Map<String, String> entries = new LinkedHashMap<>();
        first.forEach((name, value) -> {
            if (value.equals(second.get(name))) {
                entries.put(name, value);
            } else if (name.equals(ARGUMENTS_KEY) || name.equals(OPTIONS_KEY)) {
                final List<String> options = shared(words(value), words(second.getOrDefault(name, "")));
                if (!options.isEmpty()) {
                    entries.put(name, String.join(" ", options));
                }
            }
        });
        return Collections.unmodifiableMap(entries);
    }

    /** Returns the options that another JVM lacks, in command line order. */
    public List<String> optionsNotIn(final JvmDescription other) {
        final Set<String> others = new HashSet<>(other.options);
        return options.stream().filter(option -> !others.contains(option)).toList();
    }

    /** Returns the maximum heap size as {@code -Xmx} takes it, such as {@code 512m}; empty if it is unknown. */
    public String maxHeapText() {
        return maxHeapBytes.isPresent() ? (maxHeapBytes.getAsLong() >> 20) + "m" : "";
    }

    /** Returns a text such as {@code JDK 21.0.2, ZGC, -XX:+UseZGC}; empty if nothing is known. */
    public String text() {
        return Phrases.joinNonEmpty(
                ", ", version.isEmpty() ? "" : "JDK " + version, collector, String.join(" ", options));
    }

    private static List<String> shared(final List<String> first, final List<String> second) {
        return first.stream().filter(new HashSet<>(second)::contains).toList();
    }

    private static String collectorName(final String name) {
        return switch (name) {
            case "Z" -> "ZGC";
            case "Serial", "Parallel" -> name + " GC";
            default -> name;
        };
    }

    private static List<String> words(final String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    static String valueOrEmpty(final Map<String, String> jvm, final String name) {
        final String value = jvm.getOrDefault(name, "").strip();
        return value.startsWith("unavailable") ? "" : value;
    }
}
