package io.fizeau.bench.suite;

import com.google.auto.service.AutoService;
import io.fizeau.results.suite.DescriptorCatalog;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The registry of suites: those that measure transports, then those of the studies and plug-ins on the class path. Thread-safe. */
public final class Suites {

    private static final List<SuiteProvider> PROVIDERS = loadProviders();
    private static final List<Suite> INSTALLED =
            PROVIDERS.stream().flatMap(provider -> provider.suites().stream()).toList();

    private static final Map<String, Optional<Suite>> BY_BENCHMARK = new ConcurrentHashMap<>();

    private Suites() {}

    private static List<SuiteProvider> loadProviders() {
        final List<SuiteProvider> providers = new ArrayList<>(List.of(new TransportSuites()));
        ServiceLoader.load(SuiteProvider.class).forEach(providers::add);
        return List.copyOf(providers);
    }

    /** Returns the providers of the installed suites. */
    public static List<SuiteProvider> providers() {
        return PROVIDERS;
    }

    /** Returns the suites in display order. */
    public static List<Suite> installed() {
        return INSTALLED;
    }

    /** Returns the suite of a benchmark, given by its fully qualified method name. */
    public static Optional<Suite> of(final String benchmark) {
        return BY_BENCHMARK.computeIfAbsent(
                benchmark,
                name -> INSTALLED.stream()
                        .filter(suite -> suite.descriptor().containsBenchmark(name))
                        .findFirst());
    }

    /** Returns the suite whose plan applies to a benchmark: its own, or {@link TransportSuites#ROUND_TRIP} if it has none. */
    public static Suite forPlanning(final String benchmark) {
        return of(benchmark).orElse(TransportSuites.ROUND_TRIP);
    }

    /** Returns the distinct labels of the selected suites. */
    public static List<String> labels(final Predicate<Suite> isSelected) {
        return INSTALLED.stream()
                .filter(isSelected)
                .map(Suite::label)
                .distinct()
                .toList();
    }

    /** Returns the descriptors of the suites of some benchmarks in display order, given the parameters of one row of each. */
    public static List<SuiteDescriptor> descriptors(final Map<String, Map<String, String>> paramsByBenchmark) {
        return INSTALLED.stream()
                .flatMap(suite -> paramsByBenchmark.entrySet().stream()
                        .filter(row -> suite.descriptor().containsBenchmark(row.getKey()))
                        .limit(1)
                        .map(row -> suite.descriptorOf(row.getValue())))
                .toList();
    }

    /** Describes the results of {@code java -jar benchmarks.jar}, which have no manifest. */
    @AutoService(DescriptorCatalog.class)
    public static final class InstalledCatalog implements DescriptorCatalog {

        @Override
        public List<SuiteDescriptor> descriptors() {
            return INSTALLED.stream().map(Suite::descriptor).toList();
        }
    }
}
