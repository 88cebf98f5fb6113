package io.fizeau.core.host;

import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * What a reader has to know about this JVM: version, arguments, collector, heap, and each flag that is not as it comes, with the
 * value it ended up with. The names are those that the manifest of a run uses for the forks' JVM. A value that cannot be had is
 * there as well and says why.
 */
public final class JvmManifest {
    /** HotSpot's collectors, as in {@code -XX:+Use<name>GC}. Other flags have the same form. */
    public static final List<String> COLLECTORS = List.of("Serial", "Parallel", "G1", "Z", "Shenandoah", "Epsilon");

    /** A flag as {@code VM.flags} shows it: {@code -XX:+Name}, {@code -XX:-Name} or {@code -XX:Name=value}. */
    private static final Pattern FLAG = Pattern.compile("-XX:(?:([+-])(\\w+)|(\\w+)=(\\S*))");

    private JvmManifest() {}

    /**
     * Reads it for this JVM. Takes about a tenth of a second, most of it for JMX.
     *
     * @return an unmodifiable map in the order in which it should be shown.
     */
    public static Map<String, String> read() {
        final RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("executable", System.getProperty("java.home") + "/bin/java");
        facts.put("arguments", String.join(" ", runtime.getInputArguments()));
        facts.put("javaVersion", System.getProperty("java.version"));
        facts.put("vmName", runtime.getVmName());
        facts.put("vmVersion", runtime.getVmVersion());
        facts.put("heapMaxBytes", Long.toString(Runtime.getRuntime().maxMemory()));
        addFlags(facts, DiagnosticCommands.run("vmFlags"));
        return Collections.unmodifiableMap(facts);
    }

    /** From what {@code VM.flags} says: the flags whose origin is not the default. */
    static void addFlags(final Map<String, String> facts, final String text) {
        if (!HostFiles.isKnown(text)) {
            facts.put("collector", text);
            facts.put("flags", text);
            return;
        }
        final Matcher flag = FLAG.matcher(text);
        while (flag.find()) {
            final String name = flag.group(2) == null ? flag.group(3) : flag.group(2);
            final String value = flag.group(1) == null
                    ? flag.group(4)
                    : Boolean.toString(flag.group(1).equals("+"));
            facts.put("flag." + name, value);
        }
        addCollector(facts);
    }

    /** Adds the entry {@code collector}, which it derives from the entries {@code flag.<name>}. */
    public static void addCollector(final Map<String, String> manifest) {
        manifest.put(
                "collector",
                COLLECTORS.stream()
                        .filter(name -> "true".equals(manifest.get("flag.Use" + name + "GC")))
                        .findFirst()
                        .orElse(HostFiles.UNAVAILABLE + "no flag names one"));
    }

    /**
     * The commands that {@code jcmd} would give to this JVM, given from within. HotSpot has them; another JVM may not. Stateless and
     * thread-safe.
     */
    public static final class DiagnosticCommands {
        private static final String BEAN = "com.sun.management:type=DiagnosticCommand";

        private DiagnosticCommands() {}

        /**
         * Runs a command.
         *
         * @param operation its name as an operation of the bean, such as {@code vmFlags}.
         * @return what it says, or why it says nothing, beginning with {@link HostFiles#UNAVAILABLE}.
         */
        public static String run(final String operation, final String... arguments) {
            try {
                final Object text = ManagementFactory.getPlatformMBeanServer()
                        .invoke(new ObjectName(BEAN), operation, new Object[] {arguments}, new String[] {
                            String[].class.getName()
                        });
                return String.valueOf(text);
            } catch (final JMException | RuntimeException e) {
                return HostFiles.UNAVAILABLE + "this JVM has no diagnostic command " + operation + " (" + e + ")";
            }
        }
    }
}
