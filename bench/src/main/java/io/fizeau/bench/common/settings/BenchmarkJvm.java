package io.fizeau.bench.common.settings;

import io.fizeau.core.host.JvmManifest;
import io.fizeau.transports.datagram.trace.TraceSettings;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LinkClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The default JVM options of a fork. Its servers inherit the fork's options, see {@link JvmCommand}. {@code JvmDescription} in the results
 * module lists them too, to tell them from the user's.
 */
public final class BenchmarkJvm {
    /** Agrona reaches into this package. */
    public static final String ADD_OPENS = JvmCommand.ADD_OPENS;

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

    private static final String COLLECTORS = "-XX:\\+Use(" + String.join("|", JvmManifest.COLLECTORS) + ")GC";
    private static final String MIN_HEAP = "-Xms.*|-XX:(Initial|Min)(HeapSize|RAMPercentage)=.*";
    private static final String MAX_HEAP = "-Xmx.*|-XX:Max(HeapSize|RAMPercentage)=.*";

    private BenchmarkJvm() {}

    /** Returns a benchmark's JVM options and the user's. Any heap size removes both default sizes, which could contradict it. */
    public static List<String> override(final List<String> defaults, final List<String> overrides) {
        return merge(defaults, overrides, List.of(COLLECTORS, MIN_HEAP + '|' + MAX_HEAP));
    }

    /** Returns the shared JVM options and a variant's, whose collector, min heap and max heap each replace the shared one. */
    public static List<String> inherit(final List<String> shared, final List<String> own) {
        return merge(shared, own, List.of(COLLECTORS, MIN_HEAP, MAX_HEAP));
    }

    private static List<String> merge(
            final List<String> first, final List<String> second, final List<String> exclusive) {
        final List<String> options = new ArrayList<>(first);
        for (final String group : exclusive) {
            if (second.stream().anyMatch(option -> option.matches(group))) {
                options.removeIf(option -> option.matches(group));
            }
        }
        options.addAll(second);
        return List.copyOf(options);
    }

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
        final String set = JvmCommand.OPTION_VARIABLES.stream()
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
     * Returns whether a jar is an older build of Fizeau, whose servers ignore the fork's JVM options and whose forks cannot
     * request servers on other hosts. Returns false for any other file.
     */
    public static boolean predatesSharedJvmOptions(final Path file) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            return contains(jar, LinkClient.class) && !contains(jar, JvmCommand.class);
        } catch (final IOException e) {
            return false;
        }
    }

    /** Ignores the package, which can differ between builds. */
    private static boolean contains(final ZipFile jar, final Class<?> type) {
        final String suffix = '/' + type.getSimpleName() + ".class";
        return jar.stream()
                .map(ZipEntry::getName)
                .anyMatch(name -> name.startsWith("io/fizeau/") && name.endsWith(suffix));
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
