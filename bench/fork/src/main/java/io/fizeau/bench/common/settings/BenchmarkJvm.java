package io.fizeau.bench.common.settings;

import io.fizeau.transports.link.EnvironmentOptions;
import io.fizeau.transports.link.JvmCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The default JVM options of a fork. The fork's servers inherit its options; see {@link JvmCommand}.
 */
public final class BenchmarkJvm {
    /** Opens the JDK-internal package that Agrona uses. */
    public static final String ADD_OPENS = JvmCommand.ADD_OPENS;

    /** Suppresses the native access warning of JDK 24 and later. JDK 17 also accepts it. */
    public static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    /** Avoids GC threads that compete with pinned threads. Measured code should not allocate. */
    public static final String COLLECTOR = "-XX:+UseSerialGC";

    /** The initial heap size. It equals the maximum heap size, so that the heap is never resized. */
    public static final String HEAP_MIN = "-Xms512m";

    /** The maximum heap size. */
    public static final String HEAP_MAX = "-Xmx512m";

    /** Keeps HotSpot from echoing the following compile commands. */
    public static final String COMPILE_QUIETLY = "-XX:CompileCommand=quiet";

    /**
     * Compiles JMH's measurement loop during warm-up. The loop iterates too slowly to reach the default compile
     * thresholds before the warm-up ends, and a late compilation would preempt a measuring thread. Transport code keeps
     * the default thresholds.
     */
    public static final String COMPILE_STUBS_EARLY = "-XX:CompileCommand=CompileThresholdScaling,*_jmhTest::*,0.02";

    /**
     * For the client of an HTTP server, whose code must stay compiled when it changes servers: a slow one gives too few responses
     * for a quick recompilation. So C2 does not speculate on the profile, and compiles small units.
     */
    public static final List<String> STABLE_CLIENT_CODE = List.of(
            "-XX:PerMethodTrapLimit=0",
            "-XX:PerBytecodeTrapLimit=0",
            "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=1000");

    private static final String CDS_ARCHIVE_PREFIX = "-XX:SharedArchiveFile=";

    /**
     * Suppresses a CDS error that JDK 24 and later log with {@code --add-opens}, although they still use the rest of
     * the archive.
     */
    private static final String CDS_LOG_OFF = "-Xlog:cds*=off";

    private static final String COLLECTOR_REGEX = "-XX:\\+Use(" + String.join("|", JvmManifest.COLLECTORS) + ")GC";
    private static final String MIN_HEAP_REGEX = "-Xms.*|-XX:(Initial|Min)(HeapSize|RAMPercentage)=.*";
    private static final String MAX_HEAP_REGEX = "-Xmx.*|-XX:Max(HeapSize|RAMPercentage)=.*";

    private BenchmarkJvm() {}

    /**
     * Merges a benchmark's default JVM options with the user's options. If the user sets any heap size, both default
     * heap sizes are removed, because they could conflict with it.
     */
    public static List<String> override(final List<String> defaults, final List<String> overrides) {
        return merge(defaults, overrides, List.of(COLLECTOR_REGEX, MIN_HEAP_REGEX + '|' + MAX_HEAP_REGEX));
    }

    /**
     * Merges the shared JVM options with a variant's options. Each of them replaces a shared option for the same
     * setting, such as the collector.
     */
    public static List<String> inherit(final List<String> sharedOptions, final List<String> variantOptions) {
        return merge(sharedOptions, variantOptions, List.of(COLLECTOR_REGEX, MIN_HEAP_REGEX, MAX_HEAP_REGEX));
    }

    private static List<String> merge(
            final List<String> baseOptions,
            final List<String> overridingOptions,
            final List<String> exclusiveGroupRegexes) {
        final List<String> options = new ArrayList<>(baseOptions);
        for (final String groupRegex : exclusiveGroupRegexes) {
            if (overridingOptions.stream().anyMatch(option -> option.matches(groupRegex))) {
                options.removeIf(option -> option.matches(groupRegex));
            }
        }
        final List<String> overridden =
                overridingOptions.stream().map(JvmOptions::setting).toList();
        options.removeIf(option -> overridden.contains(JvmOptions.setting(option)));
        options.addAll(overridingOptions);
        return List.copyOf(options);
    }

    /** Returns whether a line of JVM output may explain a failure. Blank lines and "Picked up" notices do not. */
    public static boolean isDiagnosticLine(final String line) {
        return !line.isBlank() && !line.matches("(NOTE: )?Picked up \\w+: .*");
    }

    /**
     * Describes the JVM options added by environment variables, for the error message of a failed JVM start.
     *
     * @return a parenthesised text with a leading space, or an empty string if there are none.
     */
    public static String describeEnvironmentOptions() {
        final String assignments = EnvironmentOptions.VARIABLES.stream()
                .filter(name -> System.getenv(name) != null)
                .map(name -> name + '=' + SecretOptions.printableVariable(System.getenv(name)))
                .collect(Collectors.joining(" "));
        return assignments.isEmpty() ? "" : " (" + assignments + " adds options to those of the benchmark: unset it)";
    }

    /**
     * Returns the flags that enable class data sharing (CDS), which speeds up startup without changing the code that
     * runs.
     *
     * @param archive an archive created by a JVM with the same class path.
     */
    public static List<String> cdsFlags(final Path archive) {
        return List.of(CDS_ARCHIVE_PREFIX + archive, CDS_LOG_OFF);
    }

    /** Returns whether an argument is one of {@link #cdsFlags}, and therefore does not affect measurements. */
    public static boolean isCdsFlag(final String argument) {
        return argument.startsWith(CDS_ARCHIVE_PREFIX) || argument.equals(CDS_LOG_OFF);
    }

    /** Returns whether an argument is a default of the harness, or one of its system properties. */
    public static boolean isDefault(final String argument) {
        return flags().contains(argument) || STABLE_CLIENT_CODE.contains(argument) || argument.startsWith("-Dfizeau.");
    }

    /** Returns the default flags in command line order. */
    public static List<String> flags() {
        return List.of(ADD_OPENS, NATIVE_ACCESS, COLLECTOR, HEAP_MIN, HEAP_MAX, COMPILE_QUIETLY, COMPILE_STUBS_EARLY);
    }
}
