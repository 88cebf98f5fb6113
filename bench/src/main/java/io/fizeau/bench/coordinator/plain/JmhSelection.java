package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.NumberFormats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;

/** The benchmarks and parameter values that a command line of {@code benchmarks.jar} selects. Immutable. */
final class JmhSelection {
    private static final String SIZE_PARAM = "messageBytes";

    private final List<BenchmarkListEntry> entries;
    private final Options options;

    private JmhSelection(final List<BenchmarkListEntry> entries, final Options options) {
        this.entries = entries;
        this.options = options;
    }

    /**
     * Selects benchmarks, except those of {@code -e}.
     *
     * @param names suite labels in any case, or JMH's regular expressions.
     * @throws TransportException if a name matches no benchmark, or all are excluded.
     */
    static JmhSelection of(final List<String> names, final Options options) {
        final Map<String, BenchmarkListEntry> installed = BenchmarkEntries.installed();
        for (final String name : names) {
            if (installed.keySet().stream().noneMatch(matcher(name))) {
                throw TransportException.badRequest("no benchmark matches '" + name + "'; -l lists them");
            }
        }
        final List<BenchmarkListEntry> entries = installed.values().stream()
                .filter(entry -> matchesAny(names, entry) && !matchesAny(options.getExcludes(), entry))
                .toList();
        if (entries.isEmpty()) {
            throw TransportException.badRequest("-e excludes all selected benchmarks");
        }
        return new JmhSelection(entries, options);
    }

    /** Throws a {@link TransportException} if a name is that of a suite that needs an emulated link. */
    static void requireNoLink(final String name) {
        final String label = name.toLowerCase(Locale.ROOT);
        if (Suites.labels(suite -> suite.linkUse().isRequired()).contains(label)) {
            throw TransportException.badRequest(
                    label + " needs an emulated link: use 'fizeau run --suites " + label + "'");
        }
    }

    private static boolean matchesAny(final List<String> names, final BenchmarkListEntry entry) {
        return names.stream().anyMatch(name -> matcher(name).test(entry.getUsername()));
    }

    private static Predicate<String> matcher(final String name) {
        final String label = name.toLowerCase(Locale.ROOT);
        if (Suites.labels(any -> true).contains(label)) {
            return benchmark -> BenchmarkCatalog.selects(label, benchmark);
        }
        try {
            return Pattern.compile(name).asPredicate();
        } catch (final PatternSyntaxException e) {
            throw TransportException.badRequest("'" + name + "' is no regular expression: " + e.getDescription(), e);
        }
    }

    /**
     * Returns arguments with which JMH selects exactly these benchmarks. JMH reads a suite label among the user's
     * arguments as a regular expression, so all other benchmarks are excluded.
     */
    List<String> select(final List<String> args) {
        final String pattern = String.join(
                "|",
                entries.stream()
                        .map(entry -> Pattern.quote(entry.getUsername()))
                        .toList());
        final List<String> selecting = new ArrayList<>(List.of(pattern, "-e", "^(?!(" + pattern + ")$)"));
        selecting.addAll(args);
        return selecting;
    }

    /** Returns the arguments that shorten a run which selects no message size. */
    List<String> defaultArguments() {
        return reducedSizes()
                .map(sizes -> List.of("-p", SIZE_PARAM + '=' + sizes.get(0)))
                .orElse(List.of());
    }

    /** Returns the lines that announce the run. */
    List<String> describe() {
        final long seconds = entries.stream()
                        .mapToLong(entry -> rowCount(entry) * rowTimeMs(entry))
                        .sum()
                / 1_000;
        final List<String> lines = new ArrayList<>();
        lines.add("Measuring " + NumberFormats.pluralize(rowCount(), "row") + ", for at least "
                + (seconds < 180 ? Math.max(1, seconds) + " s." : seconds / 60 + " min."));
        reducedSizes()
                .ifPresent(sizes -> lines.add("For other sizes than " + sizes.get(0) + " B, add -p " + SIZE_PARAM + '='
                        + String.join(",", sizes) + '.'));
        return lines;
    }

    /** Returns the number of combinations of benchmark and parameter values. */
    int rowCount() {
        return entries.stream().mapToInt(this::rowCount).sum();
    }

    /** Returns the parameters of a selected benchmark that have several values. */
    List<String> varyingParams(final String benchmark) {
        return entries.stream()
                .filter(entry -> entry.getUsername().equals(benchmark))
                .flatMap(entry -> params(entry).keySet().stream().filter(name -> valueCount(entry, name) > 1))
                .toList();
    }

    /**
     * Returns the default sizes of which only the first is measured. JMH's {@code -p} applies to all benchmarks, so
     * they must have the same defaults.
     */
    private Optional<List<String>> reducedSizes() {
        final List<List<String>> defaults = entries.stream()
                .filter(entry -> params(entry).containsKey(SIZE_PARAM))
                .map(entry -> defaultValues(entry, SIZE_PARAM))
                .distinct()
                .toList();
        final boolean isReduced = !options.getParameter(SIZE_PARAM).hasValue()
                && defaults.size() == 1
                && defaults.get(0).size() > 1;
        return isReduced ? Optional.of(defaults.get(0)) : Optional.empty();
    }

    private int rowCount(final BenchmarkListEntry entry) {
        return params(entry).keySet().stream()
                .mapToInt(name -> valueCount(entry, name))
                .reduce(1, Math::multiplyExact);
    }

    private int valueCount(final BenchmarkListEntry entry, final String name) {
        if (name.equals(SIZE_PARAM) && reducedSizes().isPresent()) {
            return 1;
        }
        final Collection<String> values = options.getParameter(name).orElse(defaultValues(entry, name));
        return values.size();
    }

    private long rowTimeMs(final BenchmarkListEntry entry) {
        final int forks = options.getForkCount().orElse(entry.getForks().orElse(Defaults.MEASUREMENT_FORKS));
        final int warmUps =
                options.getWarmupIterations().orElse(entry.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS));
        final TimeValue warmUpTime =
                options.getWarmupTime().orElse(entry.getWarmupTime().orElse(Defaults.WARMUP_TIME));
        final int iterations = options.getMeasurementIterations()
                .orElse(entry.getMeasurementIterations().orElse(Defaults.MEASUREMENT_ITERATIONS));
        final TimeValue iterationTime =
                options.getMeasurementTime().orElse(entry.getMeasurementTime().orElse(Defaults.MEASUREMENT_TIME));
        return Math.max(1, forks)
                * (warmUps * warmUpTime.convertTo(TimeUnit.MILLISECONDS)
                        + iterations * iterationTime.convertTo(TimeUnit.MILLISECONDS));
    }

    private static List<String> defaultValues(final BenchmarkListEntry entry, final String name) {
        return List.of(params(entry).getOrDefault(name, new String[0]));
    }

    private static Map<String, String[]> params(final BenchmarkListEntry entry) {
        return entry.getParams().orElse(Map.of());
    }
}
