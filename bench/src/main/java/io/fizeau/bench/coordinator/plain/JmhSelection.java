package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.transports.link.impair.Impairment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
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

    /** Returns the arguments that shorten a run which selects no message size, and that suit an impaired link. */
    List<String> defaultArguments() {
        final List<String> arguments = new ArrayList<>();
        for (final String name : List.of(SIZE_PARAM, Params.TRANSPORT)) {
            reducedValues(name)
                    .ifPresent(values -> arguments.addAll(List.of("-p", name + '=' + String.join(",", values))));
        }
        final List<Suite> batchedSuites = entries.stream()
                .filter(entry -> entry.getOperationsPerInvocation().hasValue())
                .map(entry -> Suites.forPlanning(entry.getUsername()))
                .toList();
        if (isImpaired()
                && !options.getOperationsPerInvocation().hasValue()
                && !batchedSuites.isEmpty()
                && batchedSuites.stream().allMatch(TransportSuites::isStream)) {
            arguments.addAll(List.of("-opi", "1"));
        }
        return arguments;
    }

    /** Returns the lines that announce the run. */
    List<String> describe() {
        final long seconds = entries.stream()
                        .mapToLong(entry -> rows(entry).size() * rowTimeMs(entry))
                        .sum()
                / 1_000;
        final List<String> lines = new ArrayList<>();
        lines.add("Measuring " + NumberFormats.pluralize(rows().size(), "row") + ", for at least "
                + (seconds < 180 ? Math.max(1, seconds) + " s." : seconds / 60 + " min."));
        sharedDefaults(SIZE_PARAM)
                .filter(sizes -> sizes.size() > 1)
                .ifPresent(sizes -> lines.add("For other sizes than " + sizes.get(0) + " B, add -p " + SIZE_PARAM + '='
                        + String.join(",", sizes) + '.'));
        return lines;
    }

    /** Returns all combinations of benchmark and parameter values. */
    List<PlannedRow> rows() {
        return entries.stream().flatMap(entry -> rows(entry).stream()).toList();
    }

    /** Returns the parameters of a selected benchmark that have several values. */
    List<String> varyingParams(final String benchmark) {
        return entries.stream()
                .filter(entry -> entry.getUsername().equals(benchmark))
                .flatMap(entry -> params(entry).keySet().stream()
                        .filter(name -> values(entry, name).size() > 1))
                .toList();
    }

    private boolean isImpaired() {
        return options.getParameter(Params.IMPAIR).orElse(List.of()).stream()
                .anyMatch(text -> !Impairment.parse(text).isNone());
    }

    /** Returns the defaults that are measured, if they are not all: the first size, and the transports that a link can carry. */
    private Optional<List<String>> reducedValues(final String name) {
        return switch (name) {
            case SIZE_PARAM ->
                sharedDefaults(name).filter(sizes -> sizes.size() > 1).map(sizes -> sizes.subList(0, 1));
            case Params.TRANSPORT ->
                sharedDefaults(name)
                        .filter(specs -> isImpaired())
                        .map(specs -> specs.stream()
                                .filter(spec -> Transports.installed()
                                        .resolve(spec)
                                        .guarantees()
                                        .has(Guarantee.CROSSES_HOSTS))
                                .toList())
                        .filter(specs -> !specs.isEmpty());
            default -> Optional.empty();
        };
    }

    /**
     * Returns the defaults of a parameter that the user has not set. JMH's {@code -p} applies to all benchmarks, so they must
     * have the same defaults.
     */
    private Optional<List<String>> sharedDefaults(final String name) {
        final List<List<String>> defaults = entries.stream()
                .filter(entry -> params(entry).containsKey(name))
                .map(entry -> defaultValues(entry, name))
                .distinct()
                .toList();
        return !options.getParameter(name).hasValue() && defaults.size() == 1
                ? Optional.of(defaults.get(0))
                : Optional.empty();
    }

    private List<PlannedRow> rows(final BenchmarkListEntry entry) {
        List<Map<String, String>> combinations = List.of(Map.of());
        for (final String name : params(entry).keySet()) {
            final List<Map<String, String>> extended = new ArrayList<>();
            for (final Map<String, String> combination : combinations) {
                for (final String value : values(entry, name)) {
                    final Map<String, String> copy = new HashMap<>(combination);
                    copy.put(name, value);
                    extended.add(copy);
                }
            }
            combinations = extended;
        }
        return combinations.stream()
                .map(values -> TransportRows.of(entry.getUsername(), values, "", 1, DeclaredServerOptions.NONE))
                .toList();
    }

    private Collection<String> values(final BenchmarkListEntry entry, final String name) {
        return options.getParameter(name).orElse(reducedValues(name).orElse(defaultValues(entry, name)));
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
