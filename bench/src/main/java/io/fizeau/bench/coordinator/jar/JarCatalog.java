package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BenchmarkListMain;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Mode;

/**
 * The JMH of a variant, and the benchmarks that it lists. Immutable.
 *
 * @param jmhProperties the JVM options that configure JMH's runner.
 * @param hintOptions the JVM options that this runner adds to a fork.
 * @param benchmarks sorted by name.
 */
record JarCatalog(
        JarVariant variant,
        String jmhVersion,
        List<String> jmhProperties,
        List<String> hintOptions,
        boolean hasCompilerBlackholes,
        List<DeclaredBenchmark> benchmarks) {
    private static final int MIN_JMH_MINOR_VERSION = 21;
    private static final Pattern JMH_VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4}).*");

    /**
     * Starts a JVM that lists the benchmarks, and waits for it.
     *
     * @throws TransportException if the variant has no benchmarks or no supported JMH, or the JVM does not start.
     */
    static JarCatalog read(final JarVariant variant, final List<String> jmhProperties, final AgentWorkspace workspace)
            throws IOException, InterruptedException {
        final String version = requireJmh(variant.definition().build(), variant.classPath());
        final Path directory = workspace.newDirectory();
        if (workspace
                        .start(
                                AgentWorkspace.runnerJvm(variant, jmhProperties),
                                variant,
                                BenchmarkListMain.class,
                                directory)
                        .waitFor()
                != 0) {
            final String output = TemporaryWorkspace.lines(AgentWorkspace.log(directory)).stream()
                    .filter(line -> BenchmarkJvm.isDiagnosticLine(line) && !line.startsWith("\tat "))
                    .filter(line -> !line.startsWith("Caused by: "))
                    .limit(2)
                    .map(String::strip)
                    .collect(Collectors.joining(": "));
            throw TransportException.badRequest(variant.definition().build() + " does not run: "
                    + output.replace("Exception in thread \"main\" ", ""));
        }
        final Properties list = ForkFile.RESULT.read(directory);
        final List<DeclaredBenchmark> benchmarks = ForkFile.list(list, BenchmarkListMain.ENTRIES).stream()
                .map(line -> DeclaredBenchmark.of(line, list))
                .sorted(Comparator.comparing(DeclaredBenchmark::name))
                .toList();
        final boolean hasCompilerBlackholes = TemporaryWorkspace.lines(ForkFile.HINTS.in(directory)).stream()
                .anyMatch(hint -> hint.startsWith("blackhole,"));
        return new JarCatalog(
                variant,
                version,
                jmhProperties,
                ForkFile.list(list, BenchmarkListMain.JVM_OPTIONS),
                hasCompilerBlackholes,
                benchmarks);
    }

    /** Returns the version of JMH on a class path. Throws a {@link TransportException} unless it is supported, and has benchmarks. */
    static String requireJmh(final String name, final List<Path> classPath) throws IOException {
        final List<URL> urls = new ArrayList<>();
        for (final Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        final Properties properties = new Properties();
        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null);
                InputStream in = loader.getResourceAsStream("jmh.properties")) {
            if (loader.findResource(ClassPath.BENCHMARK_LIST) == null) {
                throw TransportException.badRequest(
                        name + " is not a JMH jar: it has no " + ClassPath.BENCHMARK_LIST
                                + "; add the annotation processor jmh-generator-annprocess, which JDK 23 and later run only with -proc:full, and build from clean; see docs/jmh-jars.md");
            }
            if (loader.findResource("org/openjdk/jmh/runner/Runner.class") == null) {
                throw TransportException.badRequest(name + " lacks JMH: use the shaded jar, or add the libraries as in "
                        + name + ":@classpath.txt; see docs/jmh-jars.md");
            }
            if (in != null) {
                properties.load(in);
            }
        }
        final String version = properties.getProperty("jmh.version", "unknown");
        if (isBefore(version, MIN_JMH_MINOR_VERSION)) {
            throw TransportException.badRequest(
                    name + " has JMH " + version + ": build it with JMH 1." + MIN_JMH_MINOR_VERSION + " or later");
        }
        return version;
    }

    private static boolean isBefore(final String version, final int minorVersion) {
        final Matcher numbers = JMH_VERSION.matcher(version);
        return numbers.matches()
                && Integer.parseInt(numbers.group(1)) <= 1
                && Integer.parseInt(numbers.group(2)) < minorVersion;
    }

    /** Returns whether this JMH divides a time by {@code @OperationsPerInvocation}. For single shots, that began with 1.35. */
    boolean dividesTimes(final Mode mode) {
        return mode != Mode.SingleShotTime || !isBefore(jmhVersion, 35);
    }

    /** Returns whether the variants consume values differently, although the user configured their blackholes alike. */
    static boolean differInBlackholes(final List<JarCatalog> catalogs) {
        return catalogs.stream()
                                .map(JarCatalog::hasCompilerBlackholes)
                                .distinct()
                                .count()
                        > 1
                && catalogs.stream()
                                .map(catalog -> catalog.variant.jmhProperties().stream()
                                        .filter(option -> option.startsWith("-Djmh.blackhole."))
                                        .toList())
                                .distinct()
                                .count()
                        == 1;
    }
}
