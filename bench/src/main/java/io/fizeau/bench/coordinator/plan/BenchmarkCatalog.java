package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** The benchmarks that JMH's generator listed on the class path. Immutable. */
public final class BenchmarkCatalog {
    private final Map<String, Map<String, List<String>>> paramsOf;

    /**
     * A catalog of just these.
     *
     * @param paramsOf full name of the benchmark to its parameters, each with its default values.
     */
    BenchmarkCatalog(final Map<String, Map<String, List<String>>> paramsOf) {
        this.paramsOf = Collections.unmodifiableMap(new LinkedHashMap<>(paramsOf));
    }

    /** What is on the class path. */
    public static BenchmarkCatalog installed() {
        final Map<String, Map<String, List<String>>> paramsOf = new LinkedHashMap<>();
        BenchmarkEntries.installed().forEach((name, entry) -> paramsOf.put(name, params(entry)));
        return new BenchmarkCatalog(paramsOf);
    }

    /**
     * The benchmarks of a suite.
     *
     * @param suite the name of a {@link Suite}, or {@code Class} or {@code Class.method}.
     * @return full names, at least one.
     * @throws TransportException if there is none; the message lists the known suites.
     */
    List<String> find(final String suite) {
        final List<String> found = paramsOf.keySet().stream()
                .filter(name -> Suite.isNamed(name, suite)
                        || Suites.installed().stream()
                                .anyMatch(known -> known.label().equals(suite) && known.holds(name)))
                .toList();
        if (found.isEmpty()) {
            throw TransportException.badRequest("--suites '" + suite + "' is not known: the known ones are "
                    + Suites.labels() + ", and Class or Class.method of any benchmark in the jar");
        }
        return found;
    }

    /**
     * A benchmark's parameters.
     *
     * @param benchmark its full name.
     * @return parameter to default values, in alphabetical order as JMH keeps them.
     */
    Map<String, List<String>> params(final String benchmark) {
        return paramsOf.getOrDefault(benchmark, Map.of());
    }

    private static Map<String, List<String>> params(final BenchmarkListEntry entry) {
        final Map<String, List<String>> params = new LinkedHashMap<>();
        entry.getParams().orElse(Map.of()).forEach((name, values) -> params.put(name, List.of(values)));
        return params;
    }

    /** What JMH's generator wrote down of the benchmarks of a build. Stateless. */
    public static final class BenchmarkEntries {
        private static final String LIST = BenchmarkList.BENCHMARK_LIST.substring(1);

        private BenchmarkEntries() {}

        /**
         * Those on the class path.
         *
         * @return full name to entry, in the order of the list.
         */
        public static Map<String, BenchmarkListEntry> installed() {
            final Map<String, BenchmarkListEntry> entries = new LinkedHashMap<>();
            try {
                final List<URL> lists =
                        Collections.list(BenchmarkEntries.class.getClassLoader().getResources(LIST));
                for (final URL list : lists) {
                    try (InputStream in = list.openStream()) {
                        add(entries, in);
                    }
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            return entries;
        }

        /**
         * Those of a jar.
         *
         * @param jar a jar, or a folder of classes.
         * @return full name to entry; empty if the jar has no list.
         * @throws IOException if it is no jar, or its list is not of this JMH's form.
         */
        public static Map<String, BenchmarkListEntry> of(final Path jar) throws IOException {
            final Map<String, BenchmarkListEntry> entries = new LinkedHashMap<>();
            if (Files.isDirectory(jar)) {
                if (Files.exists(jar.resolve(LIST))) {
                    try (InputStream in = Files.newInputStream(jar.resolve(LIST))) {
                        add(entries, in);
                    }
                }
                return entries;
            }
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                final ZipEntry list = zip.getEntry(LIST);
                if (list != null) {
                    try (InputStream in = zip.getInputStream(list)) {
                        add(entries, in);
                    }
                }
            } catch (final IllegalStateException | IndexOutOfBoundsException | IllegalArgumentException e) {
                throw new IOException("its " + LIST + " cannot be read: " + e.getMessage(), e);
            }
            return entries;
        }

        private static void add(final Map<String, BenchmarkListEntry> entries, final InputStream list)
                throws IOException {
            for (final BenchmarkListEntry entry : BenchmarkList.readBenchmarkList(list)) {
                entries.put(entry.getUsername(), entry);
            }
        }
    }
}
