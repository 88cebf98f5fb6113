package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.DURATION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings that may differ between the suites of a run: the top level of an experiment or a preset, or an entry of
 * its {@code perSuite}. An empty list or a zero means that the value is not set here. Immutable.
 *
 * @param suite a suite label, or {@code Class} or {@code Class.method}; empty for the settings that all suites share.
 * @param transports the transport specs.
 * @param sizes the message sizes, in the syntax of {@link SizeDistribution#parse}.
 * @param rates the offered rates, in the syntax of {@link Arrivals#parseOffered}.
 * @param impairments the network impairments, in the syntax of {@link Impairment#parse}.
 * @param rounds the number of forks of each row.
 * @param warmup the fixed part of a fork's warm-up.
 * @param jmh JMH's options.
 * @param perLink the settings that override these if a link emulator runs, by its name.
 */
public record SuiteSettings(
        String suite,
        List<String> transports,
        List<String> sizes,
        List<String> rates,
        List<String> impairments,
        int rounds,
        Duration warmup,
        List<String> jmh,
        Map<String, SuiteSettings> perLink) {
    /** The key of an experiment file that holds the settings of single suites. */
    public static final String PER_SUITE = "perSuite";

    private static final SuiteSettings UNSET =
            new SuiteSettings("", List.of(), List.of(), List.of(), List.of(), 0, Duration.ZERO, List.of());

    /** Throws an {@link ExperimentException} if a value is invalid. */
    public SuiteSettings {
        transports = List.copyOf(transports);
        sizes = List.copyOf(sizes);
        impairments = impairments.stream()
                .map(text -> ExperimentException.attributeTo(
                        key(suite, "impair"), () -> Impairment.parse(text).text()))
                .toList();
        final List<String> jmhArguments = jmh;
        jmh = ExperimentException.attributeTo(key(suite, "jmh"), () -> JmhArguments.normalize(jmhArguments));
        perLink = Collections.unmodifiableMap(new LinkedHashMap<>(perLink));
        sizes.forEach(size -> ExperimentException.attributeTo(key(suite, "sizes"), () -> SizeDistribution.parse(size)));
        rates.forEach(rate -> ExperimentException.attributeTo(
                key(suite, "rates"), () -> Arrivals.parse("constant", Arrivals.parseOffered(rate), 0)));
        final Map<OfferedRate, String> spellings = new LinkedHashMap<>();
        rates.forEach(rate -> spellings.putIfAbsent(Arrivals.parseOffered(rate), rate));
        rates = List.copyOf(spellings.values());
    }

    /** Creates settings that are the same for all link emulators. */
    public SuiteSettings(
            final String suite,
            final List<String> transports,
            final List<String> sizes,
            final List<String> rates,
            final List<String> impairments,
            final int rounds,
            final Duration warmup,
            final List<String> jmh) {
        this(suite, transports, sizes, rates, impairments, rounds, warmup, jmh, Map.of());
    }

    /** Returns a copy without what a command line sets. */
    SuiteSettings withoutOverridden(final Experiment commandLine) {
        final List<String> overriding = new ArrayList<>(commandLine.jmh());
        overriding.addAll(commandLine.parametersAsJmh());
        final List<String> newJmh = new ArrayList<>(JmhArguments.withoutOverridden(jmh, overriding));
        // A suite's warm-up replaces an inherited -wi, but not that of the command line.
        newJmh.addAll(JmhArguments.only(commandLine.jmh(), "-wi"));
        final Map<String, SuiteSettings> newPerLink = new LinkedHashMap<>();
        perLink.forEach((link, settings) -> newPerLink.put(link, settings.withoutOverridden(commandLine)));
        return new SuiteSettings(
                suite,
                commandLine.has(TRANSPORTS) ? List.of() : transports,
                commandLine.has(SIZES) ? List.of() : sizes,
                commandLine.has(RATES) ? List.of() : rates,
                commandLine.has(IMPAIR) ? List.of() : impairments,
                commandLine.has(ROUNDS) ? 0 : rounds,
                JmhArguments.contains(commandLine.jmh(), "-w") ? Duration.ZERO : warmup,
                commandLine.has(DURATION) ? JmhArguments.withoutMeasurementTime(newJmh) : newJmh,
                newPerLink);
    }

    /** Returns the settings for a link emulator, given by name, without the alternatives. */
    public SuiteSettings onLink(final String link) {
        return overriddenBy(perLink.getOrDefault(link, UNSET));
    }

    /** Combines settings, of which a later one overrides an earlier one. */
    public static SuiteSettings merge(final Stream<SuiteSettings> settings) {
        return settings.reduce(UNSET, SuiteSettings::overriddenBy);
    }

    /** Returns a copy with the values that the other settings set. JMH's options are overridden one by one. */
    public SuiteSettings overriddenBy(final SuiteSettings other) {
        final List<String> inheritedJmh = other.warmup.isZero() ? jmh : JmhArguments.withoutWarmUp(jmh);
        return new SuiteSettings(
                suite,
                other.transports.isEmpty() ? transports : other.transports,
                other.sizes.isEmpty() ? sizes : other.sizes,
                other.rates.isEmpty() ? rates : other.rates,
                other.impairments.isEmpty() ? impairments : other.impairments,
                other.rounds == 0 ? rounds : other.rounds,
                other.warmup.isZero() && !JmhArguments.contains(other.jmh, "-w") ? warmup : other.warmup,
                Stream.concat(inheritedJmh.stream(), other.jmh.stream()).toList());
    }

    /** Returns whether these settings apply to all suites. */
    public boolean isShared() {
        return suite.isEmpty();
    }

    /** Returns whether these settings apply to a benchmark, given by its fully qualified name. */
    public boolean appliesTo(final String benchmark) {
        return isShared() || BenchmarkCatalog.selects(suite, benchmark);
    }

    /** Returns the path of one of these settings in an experiment file, such as {@code perSuite.losses.rates}. */
    public String key(final String field) {
        return key(suite, field);
    }

    private static String key(final String suite, final String field) {
        return suite.isEmpty() ? field : PER_SUITE + '.' + suite + '.' + field;
    }

    /** Returns the values of each benchmark parameter that these settings set, except for the impairment. */
    public Map<String, List<String>> params() {
        final Map<String, List<String>> params = new LinkedHashMap<>();
        params.put(Params.TRANSPORT, transports);
        params.put(Params.MESSAGE_BYTES, sizes);
        params.put(Params.RATE, rates);
        params.values().removeIf(List::isEmpty);
        params.putAll(JmhArguments.params(jmh));
        return params;
    }
}
