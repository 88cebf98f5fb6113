package io.fizeau.bench.settings;

import io.fizeau.transports.datagram.trace.TraceSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The flags of every JVM that takes part in a measurement: JMH's forks, by their annotations, and the server's process. The same
 * at both ends, so that neither is favoured. Not instantiable.
 */
public final class BenchmarkJvm {
    /** Agrona reaches into this package. */
    public static final String ADD_OPENS = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /** From JDK 24 on native calls warn without it; 17 knows it too. */
    public static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    /** No collector threads that take turns with pinned ones: nothing that is measured should allocate. */
    public static final String COLLECTOR = "-XX:+UseSerialGC";

    /** A heap that neither grows nor shrinks. */
    public static final String HEAP_MIN = "-Xms512m";

    /** As {@link #HEAP_MIN}. */
    public static final String HEAP_MAX = "-Xmx512m";

    /** Keeps HotSpot from echoing the following compile commands. */
    public static final String COMPILE_QUIETLY = "-XX:CompileCommand=quiet";

    /**
     * Compiles JMH's measurement loop during warm-up. It iterates too slowly to reach the default thresholds by then, and
     * its late compilation would preempt a measuring thread. Transport code keeps the default thresholds.
     */
    public static final String COMPILE_STUBS_EARLY = "-XX:CompileCommand=CompileThresholdScaling,*_jmhTest::*,0.02";

    private static final String CLASS_ARCHIVE = "-XX:SharedArchiveFile=";

    /** From JDK 24 on, it calls an archive of its own faulty where a package is opened, although it uses the rest of it. */
    private static final String QUIET = "-Xlog:cds=off";

    /** Of benchmarks that ask which messages a loss hit: protocols that can trace do, in memory. Costs 10 ns or so for each event. */
    public static final String TRACES = "-D" + TraceSettings.RECORDS + "=524288";

    /** Variables whose options every JVM takes over, whoever starts it. */
    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private BenchmarkJvm() {}

    /**
     * Whether a line of a JVM's output may tell why it failed.
     *
     * @return false if it is blank, or only names the options that the JVM took from a variable.
     */
    public static boolean saysSomething(final String line) {
        return !line.isBlank() && !line.matches("(NOTE: )?Picked up \\w+: .*");
    }

    /**
     * The options that this user's variables add to those of a benchmark, for whoever reads why a JVM did not start.
     *
     * @return a text in parentheses that begins with a space; empty if there are none.
     */
    public static String optionsFromOutside() {
        final String set = VARIABLES.stream()
                .filter(name -> System.getenv(name) != null)
                .map(name -> name + '=' + System.getenv(name))
                .collect(Collectors.joining(" "));
        return set.isEmpty() ? "" : " (" + set + " adds options to those of the benchmark: unset it)";
    }

    /**
     * The flags with which a JVM maps classes from an archive (class data sharing) rather than parse and verify those of its jars. It starts
     * faster, and runs the same code.
     *
     * @param archive what a JVM with the same class path has left.
     */
    public static List<String> mappingClassesOf(final Path archive) {
        return List.of(CLASS_ARCHIVE + archive, QUIET);
    }

    /**
     * Whether an argument is one of {@link #mappingClassesOf}.
     *
     * @return false for everything that may change what is measured.
     */
    public static boolean mapsClasses(final String argument) {
        return argument.startsWith(CLASS_ARCHIVE) || argument.equals(QUIET);
    }

    /**
     * All of them.
     *
     * @return an unmodifiable list, in the order of the command line.
     */
    public static List<String> flags() {
        return List.of(ADD_OPENS, NATIVE_ACCESS, COLLECTOR, HEAP_MIN, HEAP_MAX, COMPILE_QUIETLY, COMPILE_STUBS_EARLY);
    }
}
