package io.fizeau.bench.common.settings;

import io.fizeau.bench.common.host.DiagnosticCommands;
import io.fizeau.core.host.HostFiles;
import io.fizeau.transports.link.EnvironmentOptions;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The metadata of this JVM: version, arguments, garbage collector, heap size and the effective value of each
 * non-default flag. The keys match those that a run's manifest uses for the forked JVM. A value that cannot be read is
 * included with the cause. It has no secret, and no value of a property or an agent from the environment.
 */
public final class JvmManifest {
    /**
     * The names of HotSpot's collectors, as in {@code -XX:+Use<name>GC}. The list is needed because unrelated flags
     * also match that pattern.
     */
    public static final List<String> COLLECTORS = List.of("Serial", "Parallel", "G1", "Z", "Shenandoah", "Epsilon");

    /** A flag as {@code VM.flags} shows it: {@code -XX:+Name}, {@code -XX:-Name} or {@code -XX:Name=value}. */
    private static final Pattern FLAG = Pattern.compile("-XX:(?:([+-])(\\w+)|(\\w+)=(\\S*))");

    private JvmManifest() {}

    /**
     * Reads the metadata of this JVM, which takes about 100 ms, mostly for JMX.
     *
     * @return an unmodifiable map in display order.
     */
    public static Map<String, String> read() {
        final RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        final Map<String, String> metadata = new LinkedHashMap<>();
        metadata.put("executable", System.getProperty("java.home") + "/bin/java");
        metadata.put(
                "arguments",
                String.join(" ", SecretOptions.printable(runtime.getInputArguments(), EnvironmentOptions.read())));
        metadata.put("javaVersion", System.getProperty("java.version"));
        metadata.put("vmName", runtime.getVmName());
        metadata.put("vmVersion", runtime.getVmVersion());
        metadata.put("heapMaxBytes", Long.toString(Runtime.getRuntime().maxMemory()));
        addFlags(metadata, DiagnosticCommands.run("vmFlags"));
        return Collections.unmodifiableMap(metadata);
    }

    /** Adds the non-default flags from the output of {@code VM.flags}. */
    static void addFlags(final Map<String, String> metadata, final String text) {
        if (!HostFiles.isAvailable(text)) {
            metadata.put("collector", text);
            metadata.put("flags", text);
            return;
        }
        final Matcher matcher = FLAG.matcher(text);
        while (matcher.find()) {
            final String name = matcher.group(2) == null ? matcher.group(3) : matcher.group(2);
            final String value = matcher.group(1) == null
                    ? matcher.group(4)
                    : Boolean.toString(matcher.group(1).equals("+"));
            metadata.put("flag." + name, SecretOptions.printableFlag(name, value));
        }
        addCollector(metadata);
    }

    /**
     * Returns the note with which a fork describes a JVM, such as {@code 17.0.9 G1 heap 512m}.
     *
     * @param collector one of {@link #COLLECTORS}; any other text stands for an unknown collector.
     */
    public static String note(final String version, final String collector, final long maxHeapBytes) {
        final String name = collector.equals("Z") ? "ZGC" : collector;
        return version + ' ' + (COLLECTORS.contains(collector) ? name : "unknown GC") + " heap " + (maxHeapBytes >> 20)
                + 'm';
    }

    /** Adds the entry {@code collector}, which is derived from the entries {@code flag.<name>}. */
    public static void addCollector(final Map<String, String> manifest) {
        manifest.put(
                "collector",
                COLLECTORS.stream()
                        .filter(name -> "true".equals(manifest.get("flag.Use" + name + "GC")))
                        .findFirst()
                        .orElse(HostFiles.UNAVAILABLE + "no flag selects a collector"));
    }
}
