package io.fizeau.bench.coordinator.runner;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PATH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PAYLOAD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PLUGIN;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REPLAY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER_MANIFEST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuRequest;
import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.common.settings.KeyProvisioner;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.experiment.RequestHeaders;
import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.coordinator.hosts.ClientFiles;
import io.fizeau.bench.coordinator.hosts.HostsRequest;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.plan.PerLinkResolver;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.PlannedWorkload;
import io.fizeau.bench.coordinator.plan.RowCatalog;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.SuitePlanner;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.ForkJvm;
import io.fizeau.bench.coordinator.source.BenchmarkSource;
import io.fizeau.bench.coordinator.source.MavenArtifacts;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.cli.CommandErrors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fizeau's own suites and those of plug-ins, for a run or a sweep. Used by one thread. */
public final class SuiteSource implements BenchmarkSource {
    private static final long SLOW_TRACE_BYTES = 32 << 20;

    private final RunContext context;
    private final List<String> selectedTransports;
    private final boolean isAgainst;
    private final VariantSet variants;
    private final Map<String, Deployment> deployments = new LinkedHashMap<>();

    /** Locates the variants of an experiment, and installs their shared plug-ins in this process. */
    public SuiteSource(final Experiment requested, final HostCapabilities host, final RunContext context) {
        this.context = context;
        this.isAgainst = !requested.isDefault(ExperimentKeys.AGAINST);
        final Experiment experiment = ServerSpecs.expand(requested);
        this.selectedTransports = selectedTransports(PerLinkResolver.resolveAll(experiment, host));
        this.variants = new VariantSet(experiment, selectedTransports, context);
    }

    /** Returns the transports that the user names outside of variants: as a key, for single suites, or in a preset file. */
    private static List<String> selectedTransports(final Experiment experiment) {
        final List<String> specs = new ArrayList<>(experiment.get(TRANSPORTS));
        final List<SuiteSettings> allSettings = new ArrayList<>(experiment.perSuite());
        if (specs.isEmpty() && !Presets.isBuiltIn(experiment.selectedPreset())) {
            allSettings.addAll(experiment.selectedPreset().settings());
        }
        allSettings.forEach(settings -> specs.addAll(settings.transports()));
        return specs;
    }

    @Override
    public List<Path> missingClassPath() {
        return variants.missingClassPath();
    }

    /**
     * The transports and suites of the plug-ins replace those of the preset. A run that selects only a user's plug-in and
     * transports is the default run of those transports, against TCP or the baseline of {@code --against}.
     */
    @Override
    public Experiment experiment() {
        Experiment experiment = variants.experiment();
        if (experiment.kind() == ExperimentKind.SUITES && experiment.isDefault(SUITES)) {
            experiment = experiment.with(SUITES, variants.pluginSuites());
        }
        final PlannedVariant first = experiment.variants().get(0);
        final List<String> provided = variants.pluginTransports();
        if (provided.isEmpty() || !first.transport().isEmpty()) {
            return experiment;
        }
        if (selectedTransports.isEmpty()) {
            experiment = experiment.with(TRANSPORTS, first.isNamed() ? provided : withBaseline(provided));
        }
        final boolean isDefaultRun = experiment.isDefault(PRESET)
                && !experiment.get(FLAMEGRAPH) // loss recovery cannot be profiled
                && !variants.userPluginNames(first).isEmpty()
                && !(isAgainst ? experiment.withVariants(List.of()) : experiment)
                        .without(PLUGIN)
                        .without(TRANSPORTS)
                        .selectsAnything();
        return isDefaultRun
                ? experiment
                        .with(PRESET, Optional.of(Presets.read(Presets.OVERVIEW)))
                        .with(
                                TRANSPORTS,
                                isAgainst ? experiment.get(TRANSPORTS) : withBaseline(experiment.get(TRANSPORTS)))
                : experiment;
    }

    /** Puts TCP first, unless the user has chosen its options. */
    private static List<String> withBaseline(final List<String> specs) {
        if (specs.stream()
                .map(TransportSpec::parse)
                .anyMatch(spec -> spec.layers().isEmpty()
                        && spec.transport().name().equals(VariantSet.DEFAULT_TRANSPORT)
                        && !spec.transport().options().isEmpty())) {
            return specs;
        }
        final List<String> all = new ArrayList<>(specs);
        all.remove(VariantSet.DEFAULT_TRANSPORT);
        all.add(0, VariantSet.DEFAULT_TRANSPORT);
        return all;
    }

    @Override
    public RowCatalog catalog() {
        final String trace = variants.experiment().get(REPLAY);
        if (!trace.isEmpty() && Path.of(trace).toFile().length() > SLOW_TRACE_BYTES) {
            context.out().println("Reading the trace " + trace);
        }
        return new SuitePlanner(
                BenchmarkCatalog.installed(), variants::registry, PlannedWorkload.read(variants.experiment()));
    }

    @Override
    public List<PreparedVariant> prepare(final Plan plan) {
        final SuitePlan rows = (SuitePlan) plan.rows();
        if (deployments.isEmpty()) {
            variants.checkUse(rows); // a later plan, such as a trial, has only some of the rows
        }
        deployments.clear();
        // What can fail quickly is checked before a build takes a minute.
        deploy(plan);
        if (!context.isDryRun()) {
            variants.buildRevisions();
            deploy(plan);
            provision(plan);
        }
        return plan.experiment().variants().stream()
                .map(variant -> describe(variant, rows))
                .toList();
    }

    @Override
    public Duration checkTime() {
        if (!ServerSpecs.httpOptions(experiment()).isEmpty()) {
            return ClientWarmUp.TIME_ESTIMATE.multipliedBy(
                    experiment().variants().size());
        }
        if (experiment().get(ExperimentKeys.SKIP_TCK)) {
            return Duration.ZERO;
        }
        long count = 0;
        for (final Deployment deployment : deployments.values()) {
            count += deployment.pendingTckCount(
                    () -> variants.buildInfo(
                            deployment.variant(),
                            BuildInfo.read(context.settings().home())),
                    context.settings().cacheDirectory().resolve("tck"),
                    variants.userPluginNames(deployment.variant()));
        }
        return TckResults.TIME_ESTIMATE.multipliedBy(count);
    }

    /** Deploys the variants on this host, except those whose git revision is not built yet. */
    private void deploy(final Plan plan) {
        if (plan.experiment().isRemote()) {
            return;
        }
        final SuitePlan rows = (SuitePlan) plan.rows();
        ExperimentException.check(
                ExperimentYaml.JMH,
                () -> rows.forks().values().stream()
                        .map(ForkPlan::options)
                        .distinct()
                        .forEach(ForkJvm::checkProfilers));
        for (final PlannedVariant variant : plan.experiment().variants()) {
            if (!deployments.containsKey(variant.name())) {
                variants.deploy(variant, rows).ifPresent(deployment -> deployments.put(variant.name(), deployment));
            }
        }
    }

    /** Creates the keys of the transports, and checks their managed processes. */
    private void provision(final Plan plan) {
        if (plan.experiment().isRemote()) {
            return;
        }
        for (final ConfiguredTransport transport : plan.rows().transports()) {
            KeyProvisioner.prepare(transport, context.out());
            if (plan.rows().sendsRequests()) {
                try (WorkloadFiles files = new WorkloadFiles()) {
                    files.addSecrets(
                            RequestHeaders.valuesByKey(plan.experiment().get(HEADER)));
                    Preflight.check(TrialTransport.withSecrets(transport, files.secretsFile()));
                }
            } else if (!plan.server().isExternal() && plan.server().hosts().isEmpty()) {
                transport.checkProcess();
            }
        }
        if (context.dispatch().controlSocket().isPresent()) {
            for (final Deployment deployment : deployments.values()) {
                RemoteServerCheck.check(
                        deployment, (SuitePlan) plan.rows(), SuiteTestbed.networkOptions(plan, context));
            }
        }
    }

    private PreparedVariant describe(final PlannedVariant variant, final SuitePlan rows) {
        final String build = variant.build().isEmpty()
                ? "this build"
                : (MavenArtifacts.isCoordinates(variant.build()) ? "this build with " : "build ") + variant.build();
        final String location = variant.build() + variant.plugins();
        final Deployment deployment = deployments.get(variant.name());
        if (deployment == null) {
            return new PreparedVariant(variant, build, location, List.of());
        }
        final ForkLaunch launch = deployment.launch();
        final String benchmark = rows.rows(variant).get(0).benchmark();
        final List<String> command = new ArrayList<>(List.of(launch.java(benchmark)));
        for (final String option : launch.jvmArgs(benchmark)) {
            if (launch.jvmArgs().contains(option)
                    || !(option.startsWith("--") || option.startsWith("-XX:CompileCommand="))) {
                command.add(JvmOptions.quote(option));
            }
        }
        // Hashing reads every jar, and tells nothing if all variants have the same files.
        final boolean hasOneLocation = variants.experiment().variants().stream()
                .allMatch(other -> location.equals(other.build() + other.plugins()));
        return new PreparedVariant(variant, build, hasOneLocation ? location : launch.codeHash(), command);
    }

    @Override
    public Experiment repeatable(final Plan plan) {
        final Experiment experiment = plan.experiment();
        return experiment
                .mapVariants(variants::repeatable)
                .with(SERVER_MANIFEST, absolute(experiment.get(SERVER_MANIFEST)))
                .with(REPLAY, absolute(experiment.get(REPLAY)))
                .with(
                        PAYLOAD,
                        experiment.get(PAYLOAD).stream()
                                .map(SuiteSource::absolute)
                                .toList());
    }

    private static String absolute(final String path) {
        return path.isEmpty() ? "" : Path.of(path).toAbsolutePath().normalize().toString();
    }

    @Override
    public Testbed open(final Plan plan) {
        return new SuiteTestbed(plan, variants, deployments, context);
    }

    @Override
    public int runOnHosts(final Plan plan, final String storedYaml) {
        final Experiment experiment = plan.experiment();
        final PlannedWorkload workload = ((SuitePlan) plan.rows()).workload();
        try (WorkloadFiles copies = new WorkloadFiles()) {
            workload.samples().ifPresent(copies::add);
            final Optional<Path> samples = copies.payloadFile();
            final Optional<Path> trace = workload.trace().map(TraceFile::path);
            final List<Path> files = new ArrayList<>(variants.files());
            trace.ifPresent(files::add);
            samples.ifPresent(files::add);
            final HostsRequest request = new HostsRequest(
                    experiment.get(HOSTS),
                    experiment.usesSrun(),
                    experiment.ports(),
                    plan.probeTraffic(),
                    files,
                    samples,
                    variants.jvms(),
                    plan.rows().transports().stream()
                            .map(ConfiguredTransport::spec)
                            .toList(),
                    ((SuitePlan) plan.rows())
                            .rows().stream()
                                    .map(row -> row.params().getOrDefault(CpuRequest.SERVER, CpuPlacement.AUTO))
                                    .toList(),
                    context.outputDirectory());
            return MultiHostRun.run(
                    request,
                    context,
                    storedYaml,
                    (host, probedPath) -> clientArguments(plan, samples, host, probedPath));
        }
    }

    /** Writes the experiment of the client's host, and returns the command line that runs it there. */
    List<String> clientArguments(
            final Plan plan,
            final Optional<Path> samples,
            final ClientFiles host,
            final Optional<NetworkPath> probedPath) {
        final Experiment experiment =
                probedPath.isPresent() ? plan.experiment().with(PATH, probedPath) : plan.experiment();
        final Optional<Path> trace =
                ((SuitePlan) plan.rows()).workload().trace().map(TraceFile::path);
        final Experiment onHost = experiment
                .dispatched()
                .mapVariants(variant -> variants.onHost(variant, host))
                .with(REPLAY, trace.map(host::path).map(Path::toString).orElse(""))
                .with(
                        PAYLOAD,
                        samples.map(host::path).map(Path::toString).stream().toList());
        final List<String> arguments = new ArrayList<>(List.of(experiment.kind().command()));
        variants.bundledPluginsOnHost(host).forEach(path -> arguments.add("--bundled-plugin=" + path));
        if (probedPath.isPresent()) {
            arguments.add("--probed");
        }
        if (context.shouldWait()) {
            arguments.add("--wait");
        }
        if (context.settings().commandLine().contains(CommandErrors.DEBUG_OPTION)) {
            arguments.add(CommandErrors.DEBUG_OPTION);
        }
        arguments.add(host.write("client.yaml", ExperimentYaml.write(onHost)).toString());
        return arguments;
    }
}
