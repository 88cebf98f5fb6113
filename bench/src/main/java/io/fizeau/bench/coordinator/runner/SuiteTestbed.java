package io.fizeau.bench.coordinator.runner;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PATH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REDACT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SKIP_TCK;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.RequestHeaders;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.bench.coordinator.link.EmulatedRunLink;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.link.UnimpairedRunLink;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.plan.LinkRequirements;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.Tuning;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.GitState;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.coordinator.runfolder.RunRedaction;
import io.fizeau.bench.coordinator.runfolder.VariantEntries;
import io.fizeau.bench.coordinator.source.ForkProfiler;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.coordinator.source.WarmSearch;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.fork.fixture.PathSyntax;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.results.run.ManifestPath;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Variant;
import io.fizeau.transports.link.HarnessProperty;
import io.fizeau.transports.link.LinkControlServer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.agrona.CloseHelper;

/** The link, the workload files and the fork runners of a plan of suites. Used by one thread. */
final class SuiteTestbed implements Testbed {
    /** The minimum number of forks for which a CDS archive saves more time than it takes to create. */
    private static final int MIN_FORKS_FOR_CDS = 4;

    private final Plan plan;
    private final SuitePlan rows;
    private final VariantSet variants;
    private final Map<String, Deployment> deployments;
    private final RunContext context;
    private final LinkRequirements linkRequirements;
    private final RunLink link;
    private final WarmClients clients;
    private final WorkloadFiles workloadFiles = new WorkloadFiles();
    private final Map<String, ForkRunner> runners = new HashMap<>();
    private Optional<CdsArchive> cdsArchive = Optional.empty(); // written by collectMetadata

    SuiteTestbed(
            final Plan plan,
            final VariantSet variants,
            final Map<String, Deployment> deployments,
            final RunContext context) {
        this.plan = plan;
        this.rows = (SuitePlan) plan.rows();
        this.variants = variants;
        this.deployments = deployments;
        this.context = context;
        this.linkRequirements =
                new LinkRequirements(rows.rows(), plan.experiment().get(PCAP));
        try {
            rows.workload().trace().ifPresent(workloadFiles::add);
            rows.workload().samples().ifPresent(workloadFiles::add);
            workloadFiles.addSecrets(
                    RequestHeaders.valuesByKey(plan.experiment().get(HEADER)));
            this.link = rows.link()
                    .<RunLink>map(kind -> EmulatedRunLink.open(linkRequirements, kind))
                    .orElseGet(this::unimpairedLink);
        } catch (final RuntimeException e) {
            workloadFiles.close();
            throw e;
        }
        this.clients = new WarmClients(workloadFiles.secretsFile());
    }

    private RunLink unimpairedLink() {
        return new UnimpairedRunLink(
                networkOptions(plan, context), plan.experiment().path());
    }

    /** Returns the JVM options that give a fork its port range, its path, and the coordinator of a multi-host run. */
    static List<String> networkOptions(final Plan plan, final RunContext context) {
        final List<String> options =
                new ArrayList<>(AllowedPorts.jvmOptions(plan.experiment().ports()));
        context.dispatch()
                .controlSocket()
                .ifPresent(socket -> options.add("-D" + LinkControlServer.PROPERTY + '=' + socket));
        plan.experiment()
                .get(PATH)
                .ifPresent(path -> options.add(HarnessProperty.PATH.option(PathSyntax.format(path))));
        plan.host().hostManifests().stream()
                .skip(1)
                .limit(1)
                .map(manifest -> RemoteManifest.valueAt(manifest, "/host/devShmFreeBytes"))
                .filter(bytes -> bytes.matches("\\d+"))
                .forEach(bytes -> options.add(HarnessProperty.SERVER_SHM.option(bytes)));
        return options;
    }

    @Override
    public RunMetadata collectMetadata(final ProgressListener progress, final GracefulShutdown shutdown) {
        final Experiment experiment = plan.experiment();
        final Instant startedAt = Instant.now();
        cdsArchive = BenchProperties.cdsArchive()
                .map(file -> new CdsArchive(file, BenchProperties.read().classPath()))
                .filter(archive -> prepare(archive, progress));
        final BuildInfo ownBuild = BuildInfo.read(context.settings().home());
        BuildInfo firstBuild = ownBuild;
        final List<Variant> entries = new ArrayList<>();
        final Map<String, ManifestTransport> transports = new LinkedHashMap<>();
        for (final PlannedVariant variant : experiment.variants()) {
            final Deployment deployment = deployment(variant.name());
            final BuildInfo build = variants.buildInfo(variant, ownBuild);
            final List<ManifestTransport> variantTransports = deployment.transportEntries(
                    build,
                    context.settings().cacheDirectory().resolve("tck"),
                    experiment.get(SKIP_TCK),
                    variants.userPluginNames(variant),
                    rows.tuning().map(Tuning::baselines).orElse(Map.of()),
                    progress,
                    shutdown);
            variantTransports.forEach(entry -> transports.putIfAbsent(entry.spec(), entry));
            if (variant.isNamed()) {
                firstBuild = entries.isEmpty() ? build : firstBuild;
                entries.add(VariantEntries.of(variant, deployment.launch().codeHash(), build, variantTransports));
            }
        }
        return new RunMetadata(
                experiment.label(),
                startedAt,
                plan.isSweep() ? "sweep" : experiment.preset().name(),
                isLoopback() ? "LOOPBACK" : "NETWORK",
                linkRequirements.describe(rows.link()),
                storedCommandLine(),
                firstBuild,
                HostManifest.read(),
                List.copyOf(transports.values()),
                plan.server().hosts(),
                experiment
                        .get(PATH)
                        .map(path -> new ManifestPath(
                                PathSyntax.format(path),
                                PathSyntax.describe(path),
                                context.dispatch().isPathProbed())),
                variants.candidatePlugin().flatMap(GitState::around),
                entries,
                plan.checks());
    }

    private List<String> storedCommandLine() {
        final List<String> commandLine =
                RunRedaction.withoutSecrets(context.settings().commandLine());
        if (context.dispatch().controlSocket().isPresent()) {
            return List.of(commandLine.get(0), RunFolder.EXPERIMENT_FILE);
        }
        return plan.experiment().get(REDACT) ? RunRedaction.withoutFileNames(commandLine) : commandLine;
    }

    /** Returns whether client and server share a host, even if it has two names. */
    private boolean isLoopback() {
        final List<String> hosts = plan.server().hosts();
        return hosts.isEmpty()
                ? plan.servers().allMatch(ServerLocation::isOnThisHost)
                : RemoteManifest.valueAt(hosts.get(0), "/address")
                        .equals(RemoteManifest.valueAt(hosts.get(1), "/address"));
    }

    @Override
    public Map<String, ForkRunner> launchers(final RunFolder folder, final ProgressListener progress) {
        deployments.keySet().forEach(variant -> runners.put(variant, newRunner(variant, rows::fork, folder)));
        return runners;
    }

    /** Returns whether all variants can use an archive, because they must start under the same conditions. */
    private boolean prepare(final CdsArchive archive, final ProgressListener progress) {
        if (rows.rows().stream()
                .allMatch(row -> Suites.forPlanning(row.benchmark()).measuresColdJvm())) {
            return false;
        }
        if (!rows.sendsRequests()
                && (plan.isSweep() || plan.schedule().forkCount() >= MIN_FORKS_FOR_CDS)
                && !archive.isCurrent()) {
            progress.onStep("creating the CDS archive, once per build");
            archive.create();
        }
        return plan.experiment().variants().stream().allMatch(variant -> {
            final ForkLaunch launch = deployment(variant.name()).launch();
            final String benchmark = rows.rows(variant).get(0).benchmark();
            return archive.isAcceptedBy(launch.java(benchmark), launch.jvmArgs(benchmark), launch.classPath());
        });
    }

    @Override
    public ForkProfiler profiler(final RunFolder folder) {
        return (row, round) -> {
            try (ForkRunner runner = newRunner(row.variant(), rows::fork, folder)) {
                return runner.profile(row, round);
            }
        };
    }

    @Override
    public ForkOutcome runStep(final RunFolder folder, final PlannedRow row, final ForkPlan fork, final int round) {
        final ForkRunner runner = newRunner(row.variant(), any -> fork, folder);
        CloseHelper.close(runners.put(row.variant(), runner));
        return runner.run(row, round);
    }

    @Override
    public Optional<WarmSearch> warmSearch(final RunFolder folder, final PlannedRow row, final int round) {
        return Optional.of(new WarmFork(fork -> newRunner(row.variant(), _ -> fork, folder), link, round));
    }

    private ForkRunner newRunner(
            final String variant, final Function<PlannedRow, ForkPlan> forks, final RunFolder folder) {
        final ForkRunner runner =
                new ForkRunner(forks, folder, link, deployment(variant).launch().with(workloadFiles), clients);
        cdsArchive.ifPresent(runner::use);
        return runner;
    }

    private Deployment deployment(final String variant) {
        return Objects.requireNonNull(deployments.get(variant), variant);
    }

    @Override
    public void close() {
        try (workloadFiles;
                link;
                clients) {
            runners.values().forEach(ForkRunner::close);
        }
    }
}
