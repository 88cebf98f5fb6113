package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.plan.Planner;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.SuitePlanner;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.BackgroundTraffic;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.results.cli.CommandErrors;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * The rows that a command line of {@code benchmarks.jar} selects. They come from the planner of {@code fizeau run}, with its
 * defaults and its validation. Immutable.
 *
 * @param plans one for each benchmark.
 * @param skipped a line for each benchmark or transport that lacks rows.
 */
record JmhSelection(List<SuitePlan> plans, List<String> skipped) {
    private static final Map<String, ExperimentKey<?>> KEYS_BY_PARAM = Map.of(
            Params.TRANSPORT,
            ExperimentKeys.TRANSPORTS,
            Params.MESSAGE_BYTES,
            ExperimentKeys.SIZES,
            Params.RATE,
            ExperimentKeys.RATES,
            Params.IMPAIR,
            ExperimentKeys.IMPAIR,
            Params.SERVER,
            ExperimentKeys.SERVER);

    /**
     * Plans the benchmarks that the command line names, or all. It skips one that cannot run with the given parameters.
     *
     * @throws TransportException if a name or a parameter is unknown, or no benchmark can run.
     */
    static JmhSelection of(final JmhCommandLine commandLine, final HostCapabilities host) {
        final List<String> benchmarks = benchmarks(
                commandLine.options().getIncludes(), commandLine.options().getExcludes());
        final Set<String> knownParams = new TreeSet<>();
        benchmarks.forEach(benchmark -> knownParams.addAll(
                BenchmarkCatalog.installed().params(benchmark).keySet()));
        final Set<String> options = new TreeSet<>(commandLine.params().keySet());
        options.removeAll(knownParams);
        for (final String name : commandLine.params().keySet()) {
            if (options.contains(name) && (!knownParams.contains(Params.TRANSPORT) || !isOption(name))) {
                throw TransportException.badRequest(
                        "-p " + name + " is not a parameter of the selected benchmarks; -lp lists them."
                                + CommandErrors.suggestion(name, knownParams));
            }
            if (isOnlyForFizeauRun(name)) {
                throw TransportException.badRequest(
                        "-p " + name + " is not supported: use 'fizeau run' with " + Params.OPTION_BY_PARAM.get(name));
            }
        }
        if (commandLine.params().getOrDefault(Params.SERVER, List.of()).size() > 1) {
            throw TransportException.badRequest("-p server takes one value: run the jar once for each");
        }
        final List<SuitePlan> plans = new ArrayList<>();
        final Set<String> skipped = new LinkedHashSet<>();
        for (final String benchmark : benchmarks) {
            try {
                final SuitePlan plan = plan(benchmark, commandLine.params(), options, host);
                plans.add(plan);
                plan.skipped().forEach((spec, reason) -> skipped.add(spec + ": " + reason));
            } catch (final ExperimentException | TransportException e) {
                skipped.add(simpleName(benchmark) + ": " + inTermsOfParams(String.valueOf(e.getMessage())));
            }
        }
        if (plans.isEmpty()) {
            throw TransportException.badRequest(skipped.iterator().next());
        }
        return new JmhSelection(List.copyOf(plans), List.copyOf(skipped));
    }

    private static SuitePlan plan(
            final String benchmark,
            final Map<String, List<String>> allParams,
            final Set<String> options,
            final HostCapabilities host) {
        final Suite suite = Suites.forPlanning(benchmark);
        final Map<String, List<String>> params = new LinkedHashMap<>(allParams);
        final Set<String> declared =
                BenchmarkCatalog.installed().params(benchmark).keySet();
        params.keySet()
                .removeIf(name ->
                        !declared.contains(name) && !(options.contains(name) && declared.contains(Params.TRANSPORT)));
        if (suite.linkUse().isRequired()) {
            throw TransportException.badRequest(
                    "it controls an emulated link, so use 'fizeau run --suites " + suite.label() + "'");
        }
        if (allParams.containsKey(Params.IMPAIR) && !params.containsKey(Params.IMPAIR)) {
            throw TransportException.badRequest("it has no parameter impair");
        }
        params.remove(Params.IMPAIR, List.of(SuiteDescriptor.NONE)); // the annotation's default needs no link
        params.remove(BackgroundTraffic.PARAM, List.of(BackgroundTraffic.NONE));
        Experiment experiment = Experiment.ofSuites()
                .with(ExperimentKeys.SUITES, List.of(simpleName(benchmark)))
                .with(ExperimentKeys.ROUNDS, 1)
                .with(ExperimentKeys.NO_SLICES, true);
        final List<String> jmh = new ArrayList<>();
        for (final Map.Entry<String, List<String>> param : params.entrySet()) {
            final ExperimentKey<?> key = KEYS_BY_PARAM.get(param.getKey());
            if (key == null) {
                jmh.addAll(List.of("-p", param.getKey() + '=' + String.join(",", param.getValue())));
            } else {
                experiment = experiment.withText(key, param.getValue());
            }
        }
        return (SuitePlan) Planner.plan(experiment.withJmh(jmh), SuitePlanner.forPlainJmh(), host)
                .rows();
    }

    /** Returns whether any transport or layer has an option of this name. The planner checks the selected ones. */
    private static boolean isOption(final String name) {
        final Transports registry = Transports.installed();
        return Stream.of(
                        CommonOptions.all().stream(),
                        registry.transports().values().stream().flatMap(transport -> transport.options().stream()),
                        registry.layers().values().stream().flatMap(layer -> layer.options().stream()))
                .flatMap(options -> options)
                .anyMatch(option -> option.name().equals(name.substring(name.indexOf('.') + 1)));
    }

    private static boolean isOnlyForFizeauRun(final String param) {
        return Params.OPTION_BY_PARAM.containsKey(param) && !KEYS_BY_PARAM.containsKey(param);
    }

    /** Replaces the options of {@code fizeau run} in a message of the planner. */
    private static String inTermsOfParams(final String message) {
        String text = message;
        for (final Map.Entry<String, ExperimentKey<?>> key : KEYS_BY_PARAM.entrySet()) {
            text = text.replace(key.getValue().option(), "-p " + key.getKey());
        }
        for (final ExperimentKey<?> key : ExperimentKeys.PARAMETERS) {
            text = text.replace(key.option(), "-p " + key.name());
        }
        return text;
    }

    private static List<String> benchmarks(final List<String> includes, final List<String> excludes) {
        final Set<String> installed = BenchmarkEntries.installed().keySet();
        for (final String name : includes) {
            if (installed.stream().noneMatch(matcher(name))) {
                throw TransportException.badRequest("no benchmark matches '" + name + "'; -l lists them");
            }
        }
        final List<String> benchmarks = installed.stream()
                .filter(name -> (includes.isEmpty() || matchesAny(includes, name)) && !matchesAny(excludes, name))
                .toList();
        if (benchmarks.isEmpty()) {
            throw TransportException.badRequest("-e excludes all selected benchmarks");
        }
        return benchmarks;
    }

    private static boolean matchesAny(final List<String> names, final String benchmark) {
        return names.stream().anyMatch(name -> matcher(name).test(benchmark));
    }

    /** A name is the label of a suite in any case, or else a regular expression. */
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

    private static String simpleName(final String benchmark) {
        return new RowKey(benchmark, Map.of()).simpleName();
    }

    List<PlannedRow> rows() {
        return plans.stream().flatMap(plan -> plan.rows().stream()).toList();
    }

    /** Returns the output of {@code -l} or {@code -lp}, in JMH's format and with the values that would be measured. */
    List<String> listing(final boolean hasParams) {
        final List<String> lines = new ArrayList<>(List.of("Benchmarks:"));
        for (final SuitePlan plan : plans) {
            final String benchmark = plan.rows().get(0).benchmark();
            lines.add(benchmark);
            if (hasParams) {
                BenchmarkCatalog.installed().params(benchmark).forEach((name, defaults) -> {
                    final List<String> values = plan.rows().stream()
                            .map(row -> row.params().getOrDefault(name, defaults.get(0)))
                            .distinct()
                            .toList();
                    if (!isOnlyForFizeauRun(name)) {
                        lines.add("  param \"" + name + "\" = {" + String.join(", ", values) + '}');
                    }
                });
            }
        }
        return lines;
    }
}
