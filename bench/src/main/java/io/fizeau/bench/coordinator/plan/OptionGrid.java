package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.LinkParameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Crosses the values of each {@code -p} that names an option of a transport or a layer, instead of a parameter of a suite. It
 * remembers what it has expanded. Not thread-safe.
 */
final class OptionGrid {
    /** The most combinations of one spec. A single round of so many takes about 20 minutes. */
    static final int MAX_COMBINATIONS = 256;

    private final List<SelectedBenchmark> benchmarks;
    private final Map<String, Set<String>> specsByOption = new LinkedHashMap<>();
    private final Set<String> knownOptions = new TreeSet<>();
    private final Set<String> allSpecs = new LinkedHashSet<>();
    private final Map<String, String> originByCombination = new HashMap<>();

    /** Creates the grid of a run with these benchmarks. */
    OptionGrid(final List<SelectedBenchmark> benchmarks) {
        this.benchmarks = benchmarks;
    }

    /** Returns whether the name of a {@code -p} can only mean an option. Each suite decides whether messages are batched. */
    static boolean isOption(final String name, final List<SelectedBenchmark> benchmarks) {
        return !Params.OPTION_BY_PARAM.containsKey(name)
                && !LinkParameter.TCP_SETTINGS.contains(name)
                && !name.equals(CommonOptions.SENDS.name())
                && benchmarks.stream().noneMatch(benchmark -> benchmark.has(name));
    }

    /**
     * Returns a transport with the options that have one value, followed by each possible combination of those that have several.
     * The first has the defaults of the latter, so that no suite derives other values for it. It can be a combination itself.
     *
     * @param skipped receives the reason for each impossible combination, by spec.
     * @throws ExperimentException if a value is invalid, a name is ambiguous, or the grid is too large.
     */
    List<ConfiguredTransport> expand(
            final SelectedBenchmark benchmark,
            final ConfiguredTransport transport,
            final Transports registry,
            final Map<String, String> skipped) {
        final List<Axis> axes = axes(benchmark, transport);
        TransportSpec origin = transport.spec();
        for (final Axis axis :
                axes.stream().filter(each -> each.values().size() == 1).toList()) {
            origin = axis.apply(origin, axis.values().get(0));
        }
        final List<Axis> crossed =
                axes.stream().filter(axis -> axis.values().size() > 1).toList();
        if (crossed.isEmpty()) {
            return List.of(registry.resolve(origin));
        }
        final TransportSpec baseline = withDefaults(registry.resolve(origin), crossed);
        final List<ConfiguredTransport> transports = new ArrayList<>(List.of(registry.resolve(baseline)));
        for (final TransportSpec spec : cross(origin, crossed)) {
            originByCombination.put(spec.text(), baseline.text());
            if (spec.text().equals(baseline.text())) {
                continue;
            }
            try {
                final ConfiguredTransport combination = registry.resolve(spec);
                combination.effectiveSettings(); // checks the options against each other
                transports.add(combination);
            } catch (final TransportException e) {
                skipped.put(spec.text(), TransportException.messageOf(e));
            }
        }
        return transports;
    }

    private static TransportSpec withDefaults(final ConfiguredTransport transport, final List<Axis> axes) {
        final TransportSpec effective = transport.effectiveSpec();
        TransportSpec spec = transport.spec();
        for (final Axis axis : axes) {
            final String value = axis.valueIn(effective);
            // An explicit batch size also sets the length of a datagram.
            final boolean setsMtu = axis.option().equals(CommonOptions.BATCH_BYTES)
                    && effective.transport().options().containsKey("mtu");
            if (!axis.option().differsWhenUnset() && !setsMtu && !value.isEmpty()) {
                spec = axis.apply(spec, value);
            }
        }
        return spec;
    }

    private List<TransportSpec> cross(final TransportSpec origin, final List<Axis> axes) {
        final double count =
                axes.stream().mapToDouble(axis -> axis.values().size()).reduce(1, (a, b) -> a * b);
        if (count > MAX_COMBINATIONS) {
            throw new ExperimentException(
                    ExperimentYaml.JMH,
                    "the values of -p give " + NumberFormats.plain(count) + " combinations of " + origin.text()
                            + ", but the limit is " + MAX_COMBINATIONS + ": try fewer values of each option");
        }
        List<TransportSpec> specs = List.of(origin);
        for (final Axis axis : axes) {
            specs = specs.stream()
                    .flatMap(spec -> axis.values().stream().map(value -> axis.apply(spec, value)))
                    .toList();
        }
        return specs;
    }

    private List<Axis> axes(final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        final List<Axis> declared = declared(transport);
        declared.forEach(axis -> knownOptions.add(axis.option().name()));
        allSpecs.add(transport.spec().text());
        final Map<Axis, Axis> axes = new LinkedHashMap<>();
        benchmark.settings().params().forEach((name, values) -> {
            final List<Axis> matches =
                    declared.stream().filter(axis -> axis.isNamed(name)).toList();
            if (matches.isEmpty() || benchmark.selection(name).isEmpty() || !isOption(name, benchmarks)) {
                return;
            }
            final String key = benchmark.selection(name).orElseThrow().key(ExperimentYaml.JMH);
            final Axis axis = matches.get(0);
            if (matches.size() > 1) {
                throw new ExperimentException(
                        key,
                        "-p " + name + " is ambiguous in " + transport.spec().text() + ": write "
                                + matches.stream().map(Axis::fullName).collect(Collectors.joining(" or ")));
            }
            if (axis.part().options().containsKey(axis.option().name()) || axes.containsKey(axis)) {
                throw new ExperimentException(
                        key,
                        "-p " + name + " sets an option of " + transport.spec().text()
                                + " that is set already: remove one");
            }
            final Map<Object, String> spellings = new LinkedHashMap<>();
            values.forEach(value -> spellings.putIfAbsent(
                    ExperimentException.attributeTo(key, () -> axis.option().parse(value)), value));
            axes.put(axis, new Axis(axis.index(), axis.part(), axis.option(), List.copyOf(spellings.values())));
            specsByOption
                    .computeIfAbsent(name, any -> new LinkedHashSet<>())
                    .add(transport.spec().text());
        });
        return List.copyOf(axes.values());
    }

    private static List<Axis> declared(final ConfiguredTransport transport) {
        final List<Axis> axes = new ArrayList<>();
        Stream.concat(transport.transport().options().stream(), CommonOptions.all().stream())
                .filter(option -> !option.equals(CommonOptions.SENDS))
                .forEach(option -> axes.add(new Axis(0, transport.spec().transport(), option, List.of())));
        for (int i = 0; i < transport.layers().size(); i++) {
            for (final Option<?> option : transport.layers().get(i).layer().options()) {
                axes.add(new Axis(i + 1, transport.spec().layers().get(i), option, List.of()));
            }
        }
        return axes;
    }

    /** Returns the baseline of each combination that is not one itself, by spec. */
    Map<String, String> baselines() {
        final Map<String, String> baselines = new HashMap<>(originByCombination);
        baselines.entrySet().removeIf(combination -> combination.getKey().equals(combination.getValue()));
        return Map.copyOf(baselines);
    }

    /** Returns the baseline of a combination; otherwise the spec itself. */
    String origin(final String spec) {
        return originByCombination.getOrDefault(spec, spec);
    }

    boolean isCombination(final PlannedRow row) {
        return originByCombination.containsKey(TransportRows.transport(row));
    }

    /** Returns whether any transport has the option of a {@code -p}. */
    boolean uses(final String name) {
        return specsByOption.containsKey(name);
    }

    /** Returns the names of the options of all transports and layers. */
    Set<String> knownOptions() {
        return Collections.unmodifiableSet(knownOptions);
    }

    /** Returns a note for each option that only some of the transports have. */
    List<String> notes() {
        return specsByOption.entrySet().stream()
                .filter(option -> !option.getValue().equals(allSpecs))
                .map(option -> "-p " + option.getKey() + " applies only to " + String.join(", ", option.getValue()))
                .toList();
    }

    /**
     * One option of a spec, with its values.
     *
     * @param index 0 for the transport, and from 1 for its layers.
     */
    private record Axis(int index, SpecPart part, Option<?> option, List<String> values) {
        String fullName() {
            return (index == 0 ? Params.TRANSPORT : part.name()) + '.' + option.name();
        }

        boolean isNamed(final String name) {
            return List.of(option.name(), fullName(), part.name() + '.' + option.name())
                    .contains(name);
        }

        /** Returns the option's value in an effective spec, spelt as the equal one of the values. */
        String valueIn(final TransportSpec effective) {
            final SpecPart effectivePart =
                    index == 0 ? effective.transport() : effective.layers().get(index - 1);
            final String text = effectivePart.options().getOrDefault(option.name(), option.defaultText());
            // An automatic value depends on the CPUs and the threads of the fork.
            final String value = option.defaultText().equals("auto") ? option.defaultText() : text;
            return values.stream()
                    .filter(each -> option.parse(each).equals(option.parse(value)))
                    .findFirst()
                    .orElse(value);
        }

        TransportSpec apply(final TransportSpec spec, final String value) {
            if (index == 0) {
                return spec.with(option.name(), value);
            }
            final List<SpecPart> layers = new ArrayList<>(spec.layers());
            final Map<String, String> options =
                    new LinkedHashMap<>(layers.get(index - 1).options());
            options.put(option.name(), value);
            layers.set(index - 1, new SpecPart(part.name(), options));
            return new TransportSpec(spec.transport(), layers);
        }
    }
}
