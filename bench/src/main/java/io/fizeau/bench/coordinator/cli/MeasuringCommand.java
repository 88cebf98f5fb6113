package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.coordinator.hosts.HostsRequest;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.bench.coordinator.jar.MavenArtifacts;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.Preset;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.SuiteSettings;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.WorkloadFiles;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.transports.link.HeartbeatInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * The steps that {@code run} and {@code sweep} share: read the experiment, validate and plan it, and then print the plan, submit
 * it to Slurm, send it to other hosts, or measure it here. Nothing starts before the validation is complete.
 */
abstract class MeasuringCommand implements Callable<Integer> {

    /**
     * The keys that dispatch a run to other hosts. They are removed from the dispatched experiment, so that it is not
     * dispatched again.
     */
    static final List<String> DISPATCH_KEYS = List.of("hosts", "via", "slurm", "nodes", "sbatch");

    final LaunchSettings settings;

    @Mixin
    final ExperimentOptions options = new ExperimentOptions();

    @Parameters(
            paramLabel = "[JAR] [FILE] [-- JMH]",
            hideParamSyntax = true,
            description =
                    "JAR ('run' only): a JMH jar to measure instead of Fizeau's suites; FILE: an experiment file in YAML, whose keys are these options in camel case, plus 'variants' and 'perSuite';"
                            + " arguments after '--' are passed to JMH, such as -r 2s -p connections=4")
    private List<String> positionalArguments = new ArrayList<>();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final List<String> jmh = new ArrayList<>();
    private final SettingsYaml settingsYaml = new SettingsYaml(options);

    // Written by call.
    private FileSettings fileSettings = FileSettings.NONE;
    private @Nullable Preset selectedPreset;

    MeasuringCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns the experiment. A default value that depends on other options is written back into its option, so that it
     * is stored with the run.
     *
     * @param jmhArguments the user's options for JMH.
     */
    abstract Experiment experiment(VariantSet variants, List<String> jmhArguments);

    /**
     * Returns the name or the path of the preset.
     *
     * @param selectsAnything whether the shared options, variants or {@code perSuite} select what to measure.
     */
    abstract String presetName(boolean selectsAnything);

    /** Validates the options that are specific to this command against the plan, and returns the measurement job. */
    abstract MeasurementJob measurementJob(PreparedRun run);

    /** Returns the options for JMH, as the user gave them. */
    final List<String> jmhArguments() {
        return jmh;
    }

    /** Returns the defaults: the selected preset, and the quick preset for what it omits. */
    final Preset preset() {
        final Preset preset = Objects.requireNonNull(selectedPreset);
        return preset.name().equals(Presets.QUICK)
                ? preset
                : preset.withDefaults(Presets.read(Presets.QUICK, settingsYaml));
    }

    /** Returns the settings that the experiment file gives to single suites. */
    final List<SuiteSettings> perSuite() {
        return fileSettings.perSuite();
    }

    /** Returns a line of the plan for each suite that falls back to the settings of a less capable link emulator. */
    final List<String> linkNotes(final RunPlan plan) {
        return settingsYaml.notes(plan);
    }

    @Override
    public final Integer call() {
        final List<String> arguments = spec.commandLine().getParseResult().expandedArgs();
        final int jmhArgumentCount = arguments.contains("--") ? arguments.size() - arguments.indexOf("--") - 1 : 0;
        final List<String> files =
                new ArrayList<>(positionalArguments.subList(0, positionalArguments.size() - jmhArgumentCount));
        final List<String> commandLineJmh = positionalArguments.subList(files.size(), positionalArguments.size());
        final Optional<String> jar =
                files.stream().filter(name -> name.endsWith(".jar")).findFirst();
        jar.ifPresent(files::remove);
        if (files.stream().anyMatch(name -> name.endsWith(".jar"))) {
            throw TransportException.badRequest("give one jar, and name a second jar with --against");
        }
        if (files.size() > 1) {
            throw TransportException.badRequest("unexpected argument '" + files.get(1)
                    + "': give one experiment file, separate values with commas, and put JMH's options after '--'");
        }
        final Optional<ExperimentFile> file =
                files.stream().findFirst().map(name -> ExperimentFile.read(Path.of(name), spec));
        options.label = options.label.isEmpty() ? spec.name() : options.label;
        options.seed = Objects.requireNonNullElseGet(options.seed, System::currentTimeMillis);
        try {
            if (jar.isPresent()) {
                return executeJar(Path.of(jar.get()), file, commandLineJmh);
            }
            file.ifPresent(experimentFile -> jmh.addAll(experimentFile.jmhArguments(experimentFile.fields())));
            jmh.addAll(JmhArguments.requireNoRepetition(commandLineJmh));
            final List<PlannedVariant> variants =
                    file.map(ExperimentFile::variants).orElse(List.of());
            file.ifPresent(
                    experimentFile -> fileSettings = FileSettings.read(experimentFile, settingsYaml, commandLineJmh));
            final ParseResult parseResult = spec.commandLine().getParseResult();
            if (!perSuite().isEmpty() && parseResult.hasMatchedOption("--suites")) {
                fileSettings = fileSettings.restrictedTo(parseResult.matchedOptionValue("--suites", List.of()));
            }
            selectedPreset = readPreset(
                    file,
                    options.selectsAnything()
                            || !variants.isEmpty()
                            || !perSuite().isEmpty());
            return execute(variants);
        } catch (final ExperimentException e) {
            throw TransportException.badRequest(
                    file.map(experimentFile -> experimentFile.locate(e.key())).orElse("") + e.getMessage(), e);
        }
    }

    private int executeJar(final Path jar, final Optional<ExperimentFile> file, final List<String> commandLineJmh) {
        final Set<String> givenKeys = new LinkedHashSet<>();
        file.ifPresent(
                experimentFile -> givenKeys.addAll(experimentFile.fields().keySet()));
        givenKeys.removeAll(Set.of(ExperimentFile.VARIANTS, ExperimentFile.JMH));
        final Map<String, OptionSpec> keys = ExperimentFile.keys(spec);
        final Map<String, Object> experiment = new LinkedHashMap<>();
        keys.forEach((key, option) -> {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                givenKeys.add(key);
            }
            if (JarRun.KEYS.contains(key)) {
                experiment.put(key, option.getValue());
            }
        });
        for (final String key : givenKeys) {
            if (!JarRun.KEYS.contains(key)) {
                throw new ExperimentException(
                        key, (keys.containsKey(key) ? keys.get(key).longestName() : key) + " does not apply to a jar");
            }
        }
        options.validate();
        selectedPreset = Presets.read(Presets.QUICK, settingsYaml);
        file.ifPresent(experimentFile -> jmh.addAll(experimentFile.jmhWords(experimentFile.fields())));
        jmh.addAll(commandLineJmh);
        experiment.put(ExperimentFile.JMH, jmh);
        return compareJar(jar, file.map(ExperimentFile::variants).orElse(List.of()), experiment);
    }

    /**
     * Compares the benchmarks of a JMH jar, and returns the exit status.
     *
     * @param variants the variants of the experiment file.
     * @param experiment the other settings, for the run folder.
     */
    int compareJar(final Path jar, final List<PlannedVariant> variants, final Map<String, Object> experiment) {
        throw TransportException.badRequest("'fizeau " + spec.name() + "' takes no jar: use 'fizeau run " + jar + "'");
    }

    private Preset readPreset(final Optional<ExperimentFile> file, final boolean selectsAnything) {
        final Optional<Node> inlinePreset = file.flatMap(ExperimentFile::inlinePreset);
        return inlinePreset.isPresent()
                ? Presets.read(file.orElseThrow(), inlinePreset.get(), settingsYaml)
                : Presets.read(presetName(selectsAnything), settingsYaml);
    }

    private int execute(final List<PlannedVariant> declaredVariants) {
        options.validate();
        if (options.part != null) {
            throw new ExperimentException("slurm", "--part has no effect without a JAR");
        }
        final VariantSet variants = variants(declaredVariants);
        if (!variants.missingClassPath().isEmpty()) {
            return Relaunch.withClassPath(variants.missingClassPath(), settings.commandLine());
        }
        if (options.expectsHeartbeat) {
            HeartbeatInputStream.exitWithParent();
        }
        options.workloadOptions.load(settings.terminal().out());
        final PreparedRun run =
                new PreparedRun(settings, options, variants, experiment(variants, jmh), () -> storedYaml(variants));
        final MeasurementJob measurementJob = measurementJob(run);
        if (options.isDryRun || options.slurmParts != null) {
            run.printSummary(measurementJob);
        }
        if (options.isDryRun) {
            run.printDetails(measurementJob);
            if (options.slurmParts != null) {
                settings.terminal()
                        .out()
                        .print(options.slurmJob(spec.name(), Optional.empty(), settings)
                                .script());
            }
            return ExitStatus.OK;
        }
        if (variants.hasRevisions()) {
            // The build would disturb another measurement.
            options.lockOption.withLock(settings.terminal(), () -> {
                variants.buildRevisions();
                return variants;
            });
        }
        if (options.slurmParts != null) {
            options.slurmJob(spec.name(), Optional.empty(), settings)
                    .submit(
                            run.redactedExperiment(),
                            dispatchedYaml(variants.keys()),
                            settings.terminal().out());
            return ExitStatus.OK;
        }
        return options.isRemote() ? runOnHosts(run, variants) : run.measure(measurementJob);
    }

    private VariantSet variants(final List<PlannedVariant> declaredVariants) {
        if (!declaredVariants.isEmpty() && !options.baselines.isEmpty()) {
            throw new ExperimentException(
                    "against", "--against cannot be combined with variants: set 'build' or 'plugin' in a variant");
        }
        final String jmhJava = ExperimentException.attributeTo(ExperimentFile.JMH, () -> JmhArguments.parse(jmh))
                .jvm()
                .java();
        if (!jmhJava.isEmpty() && !options.java.isEmpty()) {
            throw new ExperimentException("java", "--java cannot be combined with JMH's -jvm: both select the JDK");
        }
        final List<String> jvmArgs = new ArrayList<>(options.jvmArgs);
        jvmArgs.addAll(JmhArguments.jvmArgs(jmh));
        final PlannedVariant sharedSettings = new PlannedVariant(
                "",
                "",
                "",
                options.plugins,
                jmhJava.isEmpty() ? options.java : jmhJava,
                ExperimentException.attributeTo("jvmArgs", () -> JvmOptions.parse(jvmArgs)));
        final List<PlannedVariant> variants =
                options.baselines.isEmpty() ? declaredVariants : VariantSet.against(options.baselines, options.plugins);
        for (final PlannedVariant variant : variants) {
            if (options.isRemote() && MavenArtifacts.isCoordinates(variant.build())) {
                throw new ExperimentException(
                        variant.key("build"),
                        variant.build()
                                + " cannot be combined with --hosts or --slurm: build a jar or plug-in with that version");
            }
        }
        final List<String> remainingArguments = JmhArguments.withoutJvmOptions(jmh);
        jmh.clear();
        jmh.addAll(remainingArguments);
        return new VariantSet(
                settings,
                sharedSettings,
                variants,
                Stream.concat(options.transports.stream(), transportsInFiles().stream())
                        .toList());
    }

    /** Returns the transports that the user's own files name for single suites, or as defaults. */
    private List<String> transportsInFiles() {
        final Preset preset = Objects.requireNonNull(selectedPreset);
        final List<SuiteSettings> allSettings = new ArrayList<>(perSuite());
        if (!Presets.isBuiltIn(preset) && options.transports.isEmpty()) {
            allSettings.addAll(preset.settings());
        }
        return allSettings.stream().flatMap(each -> each.transports().stream()).toList();
    }

    /**
     * Returns an experiment with the shared options. If a plug-in provides transports, they are the default transports.
     *
     * @param rounds 0 to use the rounds of the preset.
     */
    final Experiment experiment(
            final VariantSet variants,
            final List<String> suites,
            final List<String> rates,
            final int rounds,
            final String baseline,
            final boolean isSliced,
            final List<String> jmhArguments) {
        final List<PlannedVariant> allVariants = variants.all();
        final List<String> pluginTransports = variants.pluginTransports();
        if (options.transports.isEmpty()
                && transportsInFiles().isEmpty()
                && allVariants.get(0).transport().isEmpty()
                && !pluginTransports.isEmpty()) {
            options.transports = new ArrayList<>(pluginTransports);
            if (!allVariants.get(0).isNamed()) {
                options.transports.add(0, ExperimentOptions.DEFAULT_TRANSPORT);
            }
        }
        final List<SuiteSettings> selections = new ArrayList<>();
        selections.add(new SuiteSettings(
                "",
                options.transports,
                options.workloadOptions.sizes(),
                options.workloadOptions.rates(rates),
                options.impairments,
                rounds,
                fileSettings.warmup(),
                jmhArguments));
        selections.addAll(perSuite());
        return new Experiment(
                preset(),
                suites,
                selections,
                allVariants,
                baseline,
                options.workloadOptions.workload(),
                Objects.requireNonNull(options.seed),
                options.serverLocation(),
                isSliced,
                options.isRemote());
    }

    private int runOnHosts(final PreparedRun run, final VariantSet variants) {
        try (WorkloadFiles files = new WorkloadFiles()) {
            run.experiment().workload().samples().ifPresent(files::add);
            return runOnHosts(run, variants, options.workloadOptions.trace().map(TraceFile::path), files.payloadFile());
        }
    }

    private int runOnHosts(
            final PreparedRun run,
            final VariantSet variants,
            final Optional<Path> trace,
            final Optional<Path> samples) {
        final HostsRequest request = new HostsRequest(
                options.hostsOption.names(),
                options.hostsOption.usesSrun(),
                Stream.of(variants.files().stream(), trace.stream(), samples.stream())
                        .flatMap(files -> files)
                        .toList(),
                samples,
                variants.jvms(),
                run.plan().transports().stream().map(ConfiguredTransport::spec).toList(),
                run.outputDirectory());
        return MultiHostRun.run(request, settings, run.redactedExperiment(), host -> {
            final List<String> command = new ArrayList<>(List.of(spec.name()));
            command.addAll(options.lockOption.arguments());
            final Map<String, Object> keys = new LinkedHashMap<>(variants.keys(host));
            keys.putAll(WorkloadOptions.fileKeys(trace.map(host::path), samples.map(host::path)));
            command.add(host.write("client.yaml", dispatchedYaml(keys)).toString());
            return command;
        });
    }

    /** Returns the experiment as a run folder stores it. Valid once the experiment is planned. */
    final String storedYaml(final VariantSet variants) {
        final Map<String, Object> document = document(variants.keys());
        document.putAll(options.workloadOptions.fileKeys(options.redact));
        return "# Repeat this run with: fizeau " + spec.name() + ' ' + RunFolder.EXPERIMENT_FILE + '\n'
                + ExperimentFile.write(document);
    }

    /** Returns the experiment for the process that measures on other hosts. */
    private String dispatchedYaml(final Map<String, Object> variantKeys) {
        final Map<String, Object> document = document(variantKeys);
        DISPATCH_KEYS.forEach(document::remove);
        return ExperimentFile.write(document);
    }

    private Map<String, Object> document(final Map<String, Object> variantKeys) {
        final Map<String, Object> document = new LinkedHashMap<>();
        ExperimentFile.keys(spec).forEach((key, option) -> {
            final boolean isPreset = key.equals(ExperimentFile.PRESET);
            document.put(key, isPreset ? Presets.toYaml(Objects.requireNonNull(selectedPreset)) : option.getValue());
        });
        document.remove("against");
        if (!options.serverManifest.isEmpty()) {
            document.put(
                    "serverManifest",
                    Path.of(options.serverManifest).toAbsolutePath().toString());
        }
        document.putAll(options.workloadOptions.fileKeys(false));
        document.put(SettingsYaml.WARMUP, SettingsYaml.toYaml(fileSettings.warmup()));
        document.put(ExperimentFile.JMH, jmh);
        document.putAll(SettingsYaml.toYaml(perSuite()));
        document.putAll(variantKeys);
        return document;
    }
}
