package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.DURATION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.JAVA;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.JVM_ARGS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LABEL;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NODES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PATH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PAYLOAD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PLUGIN;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REPLAY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SBATCH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.VIA;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WARMUP;

import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.core.address.PortRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The definition of a run: what to measure, and how to compare it. The command line, a YAML file and code all produce this
 * type. It holds only what was set, so explicit values are distinguishable from defaults. Immutable.
 *
 * <pre>{@code
 * Experiment.ofSuites().with(SUITES, List.of("roundtrip")).with(ROUNDS, 4).withJmh(List.of("-r", "2s"))
 * }</pre>
 *
 * <p>The methods that set a value throw {@link ExperimentException} if it does not apply to this kind of experiment.
 * {@link ExperimentValidation} checks the values against each other.
 */
public final class Experiment {
    private final ExperimentKind kind;
    private final Optional<ClassPath> jar;
    private final Map<ExperimentKey<?>, Object> values;
    private final List<String> jmh;
    private final List<PlannedVariant> declaredVariants;
    private final List<SuiteSettings> perSuite;

    private Experiment(
            final ExperimentKind kind,
            final Optional<ClassPath> jar,
            final Map<ExperimentKey<?>, Object> values,
            final List<String> jmh,
            final List<PlannedVariant> declaredVariants,
            final List<SuiteSettings> perSuite) {
        this.kind = kind;
        this.jar = jar;
        this.values = Map.copyOf(values);
        this.jmh = List.copyOf(jmh);
        this.declaredVariants = List.copyOf(declaredVariants);
        this.perSuite = List.copyOf(perSuite);
    }

    private Experiment(final ExperimentKind kind, final Optional<ClassPath> jar) {
        this(kind, jar, Map.of(), List.of(), List.of(), List.of());
    }

    /** Returns a run of Fizeau's suites with no keys set. */
    public static Experiment ofSuites() {
        return new Experiment(ExperimentKind.SUITES, Optional.empty());
    }

    /** Returns a comparison of the benchmarks of a JMH jar. It still needs a baseline or variants. */
    public static Experiment ofJar(final ClassPath jar) {
        return new Experiment(ExperimentKind.JAR, Optional.of(jar));
    }

    /** Returns a rate sweep with no keys set. */
    public static Experiment ofSweep() {
        return new Experiment(ExperimentKind.SWEEP, Optional.empty());
    }

    /** Returns what this experiment measures. */
    public ExperimentKind kind() {
        return kind;
    }

    /** Returns the JMH jar or class path; empty for the other kinds. */
    public Optional<ClassPath> jar() {
        return jar;
    }

    /** Returns whether a key is set, even if to its default. */
    public boolean has(final ExperimentKey<?> key) {
        return values.containsKey(key);
    }

    /** Returns a key's value, or else its default. */
    @SuppressWarnings("unchecked") // with() stores only a value of the key's type
    public <T> T get(final ExperimentKey<T> key) {
        return (T) values.getOrDefault(key, key.type().fallback());
    }

    /** Returns a copy with a value for a key. */
    public <T> Experiment with(final ExperimentKey<T> key, final T value) {
        requireApplicable(key);
        final Map<ExperimentKey<?>, Object> newValues = new HashMap<>(values);
        newValues.put(key, value instanceof List<?> list ? List.copyOf(list) : value);
        return new Experiment(kind, jar, newValues, jmh, declaredVariants, perSuite);
    }

    /** Returns a copy with a value as a user writes it; see {@link ExperimentKey#parse}. */
    public <T> Experiment withText(final ExperimentKey<T> key, final List<String> texts) {
        requireApplicable(key);
        return with(key, key.parse(texts));
    }

    private void requireApplicable(final ExperimentKey<?> key) {
        key.rejectIf(
                !key.appliesTo(kind),
                switch (kind) {
                    case JAR -> "does not apply to a jar";
                    case SWEEP -> "does not apply to a sweep";
                    case SUITES ->
                        "has no effect without a "
                                + (key.appliesTo(ExperimentKind.JAR) ? "JAR: use 'fizeau run JAR ...'" : "sweep");
                });
    }

    /** Returns a copy in which the keys are not set. */
    public Experiment without(final ExperimentKey<?>... keys) {
        final Map<ExperimentKey<?>, Object> newValues = new HashMap<>(values);
        newValues.keySet().removeAll(List.of(keys));
        return new Experiment(kind, jar, newValues, jmh, declaredVariants, perSuite);
    }

    /** Returns JMH's options, one word per element. */
    public List<String> jmh() {
        return jmh;
    }

    /** Returns the JMH options that stand for the {@link ExperimentKeys#PARAMETERS} that are set. */
    public List<String> parametersAsJmh() {
        return ExperimentKeys.PARAMETERS.stream()
                .filter(this::has)
                .flatMap(key -> Stream.of("-p", key.name() + '=' + String.join(",", get(key))))
                .toList();
    }

    /** Returns a copy with other options for JMH. */
    public Experiment withJmh(final List<String> words) {
        if (jar.isEmpty()) {
            ExperimentException.check(ExperimentYaml.JMH, () -> JmhArguments.requireNoRepetition(words));
        }
        return new Experiment(kind, jar, values, words, declaredVariants, perSuite);
    }

    /** Returns the settings of single suites, which override the keys. */
    public List<SuiteSettings> perSuite() {
        return perSuite;
    }

    /** Returns a copy with other settings for single suites. */
    public Experiment withPerSuite(final List<SuiteSettings> settings) {
        if (kind != ExperimentKind.SUITES && !settings.isEmpty()) {
            throw new ExperimentException(SuiteSettings.PER_SUITE, "perSuite does not apply to a jar or a sweep");
        }
        return new Experiment(kind, jar, values, jmh, declaredVariants, settings);
    }

    /** Returns the named variants, each with only its own settings; empty if there are none. */
    public List<PlannedVariant> declaredVariants() {
        return declaredVariants;
    }

    /** Returns a copy with other named variants. */
    public Experiment withVariants(final List<PlannedVariant> variants) {
        return new Experiment(kind, jar, values, jmh, variants, perSuite);
    }

    /** Returns the plug-ins, the JDK and the JVM options that all variants inherit, including JMH's {@code -jvm*}. */
    public PlannedVariant sharedVariant() {
        final List<String> jmhJava = jar.isPresent() ? List.of() : JmhArguments.only(jmh, "-jvm");
        JAVA.rejectIf(
                !jmhJava.isEmpty() && !get(JAVA).isEmpty(), "cannot be combined with JMH's -jvm: both select the JDK");
        final List<String> jvmArgs = new ArrayList<>(get(JVM_ARGS));
        jvmArgs.addAll(jar.isPresent() ? jarArguments().jvmArgs() : JmhArguments.jvmArgs(jmh));
        return new PlannedVariant(
                "",
                "",
                "",
                get(PLUGIN),
                jmhJava.isEmpty() ? get(JAVA) : jmhJava.get(1),
                ExperimentException.attributeTo(JVM_ARGS.name(), () -> JvmOptions.parse(jvmArgs)),
                ServerOptions.NONE);
    }

    /** Returns the variants with the shared settings applied, or one unnamed variant if none is declared. */
    public List<PlannedVariant> variants() {
        final PlannedVariant shared = sharedVariant();
        return declaredVariants.isEmpty()
                ? List.of(shared)
                : declaredVariants.stream()
                        .map(variant -> variant.withDefaults(shared))
                        .toList();
    }

    /** Returns a copy in which a function has replaced the shared settings, and then each declared variant. */
    public Experiment mapVariants(final UnaryOperator<PlannedVariant> function) {
        final PlannedVariant shared = function.apply(sharedVariant());
        final Experiment mapped = with(JAVA, shared.java())
                .with(JVM_ARGS, shared.quotedJvmArgs())
                .withVariants(declaredVariants.stream().map(function).toList());
        return jar.isPresent()
                ? mapped.withJmh(jarArguments().withoutJvmOptions())
                : mapped.withJmh(JmhArguments.withoutJvmOptions(jmh)).with(PLUGIN, shared.plugins());
    }

    /** Parses JMH's options as those of a jar, or throws an {@link ExperimentException}. */
    public JarArguments jarArguments() {
        return ExperimentException.attributeTo(ExperimentYaml.JMH, () -> JarArguments.parse(jmh));
    }

    /** Returns the preset that is set, or else the default one for what this experiment selects. */
    public Preset selectedPreset() {
        return get(PRESET).orElseGet(() -> Presets.read(selectsAnything() ? Presets.QUICK : Presets.OVERVIEW));
    }

    /** Returns the defaults: the selected preset, and the quick preset for what it omits. */
    public Preset preset() {
        final Preset preset = selectedPreset();
        return preset.name().equals(Presets.QUICK) ? preset : preset.withDefaults(Presets.read(Presets.QUICK));
    }

    /** Returns whether this experiment selects what to measure. */
    public boolean selectsAnything() {
        return kind != ExperimentKind.SUITES
                || !Stream.of(SUITES, TRANSPORTS, SIZES, RATES, IMPAIR, REPLAY, PAYLOAD, AGAINST, PLUGIN, SERVER)
                        .allMatch(this::isDefault)
                || !parametersAsJmh().isEmpty()
                || !declaredVariants.isEmpty()
                || !perSuite.isEmpty();
    }

    /** Returns whether a key has its default value, set or not. */
    public boolean isDefault(final ExperimentKey<?> key) {
        return get(key).equals(key.type().fallback());
    }

    /** Returns the suffix of the run folder's name. */
    public String label() {
        return has(LABEL) ? get(LABEL) : kind.command();
    }

    /** Returns whether other hosts will measure, through ssh or Slurm. */
    public boolean isRemote() {
        return has(SLURM) || !get(HOSTS).isEmpty();
    }

    /** Returns the ports on which the processes of all hosts may accept inbound traffic. */
    public PortRange ports() {
        return get(PORTS);
    }

    /** Returns the path that the user has stated or the probe has found, or else {@link NetworkPath#NONE}. */
    public NetworkPath path() {
        return get(PATH).orElse(NetworkPath.NONE);
    }

    /** Returns whether commands reach the hosts by srun instead of ssh. */
    public boolean usesSrun() {
        return get(VIA).equals("srun");
    }

    /** Returns whether each Slurm part measures all rows, so that none can judge a comparison alone. */
    public boolean isReplicated() {
        return has(SLURM) && jar.isEmpty();
    }

    /** Returns the experiment for the process that measures on other hosts, which must not dispatch it again. */
    public Experiment dispatched() {
        return without(HOSTS, VIA, SLURM, NODES, SBATCH);
    }

    /**
     * Returns a copy with the keys and JMH options of a command line. They also replace the settings of single suites.
     *
     * @param commandLine an experiment of the same kind, without variants and without settings for single suites.
     */
    public Experiment overriddenBy(final Experiment commandLine) {
        final Map<ExperimentKey<?>, Object> newValues = new HashMap<>(values);
        newValues.putAll(commandLine.values);
        if (has(HEADER)) {
            newValues.put(HEADER, RequestHeaders.merge(get(HEADER), commandLine.get(HEADER)));
        }
        if (has(WARMUP) && JmhArguments.contains(commandLine.jmh, "-w")) {
            newValues.remove(WARMUP);
        }
        if (has(DURATION) && !commandLine.has(DURATION) && JmhArguments.contains(commandLine.jmh, "-r")) {
            newValues.remove(DURATION);
        }
        List<String> ownJmh = commandLine.has(DURATION) ? JmhArguments.withoutMeasurementTime(jmh) : jmh;
        if (jar.isEmpty()) {
            ownJmh = JmhArguments.withoutOverridden(ownJmh, commandLine.parametersAsJmh());
            final Set<String> params = JmhArguments.params(commandLine.jmh).keySet();
            ExperimentKeys.PARAMETERS.stream()
                    .filter(key -> params.contains(key.name()) && !commandLine.has(key))
                    .forEach(newValues::remove);
        }
        return new Experiment(
                kind,
                jar,
                newValues,
                Stream.concat(ownJmh.stream(), commandLine.jmh.stream()).toList(),
                declaredVariants,
                perSuite.stream()
                        .filter(commandLine::selects)
                        .map(settings -> settings.withoutOverridden(commandLine))
                        .toList());
    }

    private boolean selects(final SuiteSettings settings) {
        return !has(SUITES)
                || ExperimentException.attributeTo(
                        SUITES.name(),
                        () -> get(SUITES).stream()
                                .flatMap(suite -> BenchmarkCatalog.installed().find(suite).stream())
                                .anyMatch(settings::appliesTo));
    }
}
