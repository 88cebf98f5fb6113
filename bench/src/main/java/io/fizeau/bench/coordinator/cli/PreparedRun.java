package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.common.settings.KeyProvisioner;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.bench.coordinator.doctor.Diagnostics;
import io.fizeau.bench.coordinator.jar.MavenArtifacts;
import io.fizeau.bench.coordinator.link.EmulatedRunLink;
import io.fizeau.bench.coordinator.link.LinkRequirements;
import io.fizeau.bench.coordinator.plan.BenchmarkCatalog;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.coordinator.plan.ServerLocation;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.MeasuredTransportEntry;
import io.fizeau.bench.coordinator.runfolder.Redaction;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunReports;
import io.fizeau.bench.coordinator.runfolder.VariantEntry;
import io.fizeau.bench.coordinator.runner.Deployment;
import io.fizeau.bench.coordinator.runner.ForkJvm;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.UnimpairedRunLink;
import io.fizeau.bench.coordinator.runner.WorkloadFiles;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.RunResults;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.Variant;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControlServer;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An experiment that is validated and planned, and has not started. Not thread-safe. */
final class PreparedRun {

    private final LaunchSettings settings;
    private final ExperimentOptions options;
    private final VariantSet variants;
    private final Experiment experiment;
    private final Supplier<String> resolvedYaml;
    private final RunPlanner planner;
    private final RunPlan plan;
    private final LinkRequirements linkRequirements;
    private final Optional<LinkKind> link;
    private final String serverManifest;
    private final BuildInfo build;
    private final Map<String, Deployment> deployments = new LinkedHashMap<>();
    private final WorkloadFiles workloadFiles = new WorkloadFiles(); // filled by measure

    /**
     * Plans an experiment, and checks that this host can measure it unless other hosts will.
     *
     * @throws ExperimentException or {@link TransportException} if it cannot be measured.
     */
    PreparedRun(
            final LaunchSettings settings,
            final ExperimentOptions options,
            final VariantSet variants,
            final Experiment experiment,
            final Supplier<String> resolvedYaml) {
        this.settings = settings;
        this.options = options;
        this.variants = variants;
        this.experiment = experiment;
        this.resolvedYaml = resolvedYaml;
        this.planner = new RunPlanner(BenchmarkCatalog.installed(), variants::registry);
        this.plan = planner.plan(experiment);
        variants.checkUse(plan);
        this.linkRequirements = new LinkRequirements(plan.rows(), options.isCaptured);
        this.link = experiment.usesHosts()
                ? Optional.empty()
                : ExperimentException.attributeTo(
                        options.link.isEmpty() ? "impair" : "link", () -> linkRequirements.choose(options.link));
        this.serverManifest = options.serverManifest.isEmpty()
                ? ""
                : ExperimentException.attributeTo(
                        "serverManifest", () -> RemoteManifest.read(Path.of(options.serverManifest)));
        this.build = BuildInfo.read(settings.home());
        RunFolder.checkWritable(outputDirectory());
        for (final PlannedVariant variant : plan.variants()) {
            final Transports registry = variants.registry(variant);
            plan.rows(variant)
                    .forEach(row -> ExperimentException.check(ExperimentFile.JMH, () -> checkParams(row, registry)));
        }
        if (!experiment.isRemote()) {
            plan.jmhByBenchmark()
                    .values()
                    .forEach(jmh -> ExperimentException.check(ExperimentFile.JMH, () -> ForkJvm.checkProfilers(jmh)));
            deploy();
        }
    }

    private void checkParams(final PlannedRow row, final Transports registry) {
        final Map<String, String> params = new HashMap<>(row.params());
        if (experiment.isRemote()) {
            // The client's host checks the CPUs.
            params.keySet().removeAll(Set.of("clientCpu", "serverCpu"));
        }
        Suites.forPlanning(row.benchmark())
                .validate(new RowRequest(params, registry, experiment.isRemote(), experiment.usesHosts()));
    }

    /** Deploys the variants, except those whose git revision is not built yet. */
    private void deploy() {
        for (final PlannedVariant variant : plan.variants()) {
            if (!deployments.containsKey(variant.name())) {
                variants.deploy(variant, plan, build)
                        .ifPresent(deployment -> deployments.put(variant.name(), deployment));
            }
        }
    }

    Experiment experiment() {
        return experiment;
    }

    RunPlan plan() {
        return plan;
    }

    /** Returns the parent of the run folder. */
    Path outputDirectory() {
        return Objects.requireNonNullElse(options.outputDirectory, settings.runsDirectory());
    }

    /** Returns the fork launch settings of each variant, keyed by variant name. */
    Map<String, ForkLaunch> launches() {
        final Map<String, ForkLaunch> launches = new HashMap<>();
        deployments.forEach(
                (name, deployment) -> launches.put(name, deployment.launch().with(workloadFiles)));
        return launches;
    }

    /** Opens the link and measures, in a child process if the link needs a network namespace. Returns the exit status. */
    int measure(final MeasurementJob measurement) {
        deploy();
        for (final PlannedVariant variant : plan.variants()) {
            final Transports registry = variants.registry(variant);
            plan.transports()
                    .forEach(transport -> KeyProvisioner.prepare(
                            registry, transport, settings.terminal().out()));
        }
        if (!experiment.server().isExternal() && options.controlSocket == null) {
            plan.transports().forEach(ConfiguredTransport::checkProcess);
        }
        if (link.isPresent() && link.get().needsNamespace() && !NetworkNamespace.isInside()) {
            final List<String> arguments = new ArrayList<>(settings.commandLine());
            if (options.link.isEmpty()) {
                arguments.addAll(1, List.of("--link", link.get().name()));
            }
            return Relaunch.inNamespace(arguments);
        }
        // The stored experiment names the emulator, because the rows may depend on it.
        link.ifPresent(kind -> options.link = kind.name());
        return options.lockOption.withLock(settings.terminal(), () -> {
            try (workloadFiles;
                    GracefulShutdown shutdown = new GracefulShutdown();
                    RunLink runLink = link.map(this::openLink).orElseGet(this::unimpairedLink)) {
                printSummary(measurement);
                settings.terminal().out().println(Diagnostics.loadSummary());
                if (options.hostsOption.names().isEmpty()) {
                    settings.terminal().out().println("Default CPU affinity: " + CpuPlacement.describeDefault() + '.');
                }
                options.workloadOptions.trace().ifPresent(workloadFiles::add);
                experiment.workload().samples().ifPresent(workloadFiles::add);
                return measurement.measure(runLink, shutdown);
            }
        });
    }

    private RunLink openLink(final LinkKind kind) {
        final Link openedLink = kind.open();
        try {
            return new EmulatedRunLink(
                    linkRequirements, kind, openedLink, error -> System.err.println("fizeau: link error: " + error));
        } catch (final RuntimeException | Error e) {
            openedLink.close();
            throw e;
        }
    }

    private RunLink unimpairedLink() {
        return options.controlSocket == null
                ? UnimpairedRunLink.LOOPBACK
                : new UnimpairedRunLink(List.of("-D" + LinkControlServer.PROPERTY + '=' + options.controlSocket));
    }

    /** Prints a measurement's description, the variants, and everything that the plan omits. */
    void printSummary(final MeasurementJob measurement) {
        final boolean hasBaseline = measurement.hasBaseline();
        final PrintStream out = settings.terminal().out();
        options.workloadOptions.describe().forEach(out::println);
        measurement.description().forEach(out::println);
        final String baseline =
                plan.baseline().isEmpty() ? plan.variants().get(0).name() : plan.baseline();
        for (final PlannedVariant variant : plan.variants()) {
            final String name = variant.isNamed()
                    ? "Variant " + variant.name()
                            + (hasBaseline && variant.name().equals(baseline) ? " (baseline)" : "")
                    : "Client and server";
            if (!variant.equals(PlannedVariant.DEFAULT)) {
                out.println(name + ": " + describe(variant));
            }
        }
        if (experiment.hasVariants()) {
            printIdenticalVariants(out);
        }
        if (!experiment.hasVariants() && !baseline.isEmpty()) {
            out.println("Baseline: " + baseline);
        }
        LabeledText.byReason("Not measured", plan.skipped().entrySet().stream())
                .forEach(entry -> out.println(entry.label() + ": " + entry.text()));
        planner.partialOptionWarnings(experiment).forEach(line -> out.println("Note: " + line));
    }

    private void printIdenticalVariants(final PrintStream out) {
        final Map<List<Object>, String> namesByContent = new HashMap<>();
        for (final PlannedVariant variant : plan.variants()) {
            // A revision that is not built yet, or a variant on another host, has no deployment.
            final Deployment deployment = deployments.get(variant.name());
            final Object code = deployment == null
                    ? List.of(variant.build(), variant.plugins())
                    : deployment.launch().codeHash();
            final String twin = namesByContent.putIfAbsent(
                    List.of(code, variant.transport(), variant.java(), variant.jvmArgs()), variant.name());
            if (twin != null) {
                out.println(
                        "Note: " + twin + " and " + variant.name()
                                + " have identical code and settings. This is an A/A test, in which every difference is noise.");
            }
        }
    }

    private static String describe(final PlannedVariant variant) {
        return Document.joinNonEmpty(
                ", ",
                Variant.readable(variant.transport()),
                variant.build().isEmpty()
                        ? "this build"
                        : (MavenArtifacts.isCoordinates(variant.build()) ? "this build with " : "build ")
                                + variant.build(),
                variant.plugins().isEmpty() ? "" : "plug-in " + String.join(" and ", variant.plugins()),
                variant.java(),
                variant.jvmArgs().stream().map(JvmOptions::quote).collect(Collectors.joining(" ")));
    }

    /** Prints the rest of the plan for {@code --dry-run}. */
    void printDetails(final MeasurementJob job) {
        final PrintStream out = settings.terminal().out();
        final String hosts = options.slurmParts != null
                ? options.slurmParts + " Slurm parts of " + options.nodeCount() + " nodes"
                : String.join(", ", options.hostsOption.names())
                        + (options.hostsOption.usesSrun() ? " by srun" : " by ssh");
        out.println("Server: "
                + (experiment.isRemote()
                        ? "a process; hosts: " + hosts
                        : experiment.server().text())
                + (serverManifest.isEmpty()
                        ? ""
                        : " on " + ControlCharacters.escape(RemoteManifest.hostName(serverManifest))));
        link.ifPresent(kind ->
                out.println("Link emulator: " + kind.name() + (options.isCaptured ? ", with packet capture" : "")));
        deployments.forEach((name, deployment) -> {
            final String benchmark = plan.rows(deployment.variant()).get(0).benchmark();
            final List<String> displayedOptions = deployment.launch().jvmArgs(benchmark).stream()
                    .filter(option -> deployment.launch().jvmArgs().contains(option)
                            || !(option.startsWith("--") || option.startsWith("-XX:CompileCommand=")))
                    .map(JvmOptions::quote)
                    .toList();
            out.println(Document.joinNonEmpty(" ", "JVM", name) + ": "
                    + deployment.launch().java(benchmark) + ' ' + String.join(" ", displayedOptions));
        });
        out.println("Conformance tests: "
                + (options.skipTck ? "skipped" : "once for each transport and build; not in the estimate"));
        out.println("Run folder: " + outputDirectory().resolve("TIME-" + options.label)
                + (options.redact ? ", redacted" : ""));
        job.forkDescription().forEach(out::println);
        out.println("Rows:");
        for (final PlannedRow row : plan.rows()) {
            out.println("  " + Suites.of(row.benchmark()).map(Suite::label).orElse("(no suite)") + "  " + row);
        }
    }

    /** Returns the warm-up and the measurement time that the plan gives to the forks of each suite. */
    List<String> describeForks() {
        return plan.rows().stream()
                .map(row ->
                        "Each fork of " + Suites.forPlanning(row.benchmark()).label() + ": "
                                + Optional.ofNullable(plan.slices().slicedRows().get(row))
                                        .map(Slicing::describe)
                                        .orElseGet(() -> plan.jmh(row).describe(Suites.forPlanning(row.benchmark()))))
                .distinct()
                .toList();
    }

    /**
     * Collects the metadata for the manifest. Runs the TCK where needed, and measures the host.
     *
     * @param preset the manifest's name for the kind of run.
     */
    RunMetadata metadata(
            final String preset,
            final RunChecks checks,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {
        final Instant startedAt = Instant.now();
        final List<VariantEntry> entries = new ArrayList<>();
        final Map<String, MeasuredTransportEntry> transports = new LinkedHashMap<>();
        for (final PlannedVariant variant : plan.variants()) {
            final Deployment deployment = Objects.requireNonNull(deployments.get(variant.name()));
            final List<MeasuredTransportEntry> variantTransports = deployment.transportEntries(
                    settings.cacheDirectory().resolve("tck"),
                    options.skipTck,
                    variants.userPluginNames(variant),
                    progress,
                    shutdown);
            variantTransports.forEach(entry -> transports.putIfAbsent(entry.spec(), entry));
            entries.add(new VariantEntry(
                    variant.name(),
                    variant.transport().isEmpty()
                            ? ""
                            : TransportSpec.parse(variant.transport()).text(),
                    variant.build(),
                    variant.plugins(),
                    variant.java(),
                    variant.jvmArgs(),
                    experiment.hasVariants() ? deployment.launch().codeHash() : "",
                    deployment.build(),
                    Map.of(),
                    Map.of(),
                    variantTransports));
        }
        return new RunMetadata(
                options.label,
                startedAt,
                preset,
                isLoopback() ? "LOOPBACK" : "NETWORK",
                linkRequirements.describe(link),
                options.controlSocket == null
                        ? storedCommandLine()
                        : List.of(settings.commandLine().get(0), RunFolder.EXPERIMENT_FILE),
                entries.get(0).build(),
                HostManifest.read(),
                List.copyOf(transports.values()),
                experiment.server().hosts(),
                experiment.hasVariants() ? entries : List.of(),
                checks);
    }

    private List<String> storedCommandLine() {
        return options.redact ? WorkloadOptions.redact(settings.commandLine()) : settings.commandLine();
    }

    /** Returns whether client and server share a host, even if it has two names. */
    private boolean isLoopback() {
        final List<String> hosts = experiment.server().hosts();
        return hosts.isEmpty()
                ? experiment.server().isOnThisHost()
                : RemoteManifest.valueAt(hosts.get(0), "/address")
                        .equals(RemoteManifest.valueAt(hosts.get(1), "/address"));
    }

    /** Creates the run folder, with the resolved experiment in it. */
    RunFolder createFolder(final RunMetadata metadata) {
        final RunFolder folder = RunFolder.create(
                outputDirectory(),
                metadata.startedAt(),
                options.label,
                redaction(options, experiment.server(), serverManifest));
        try {
            folder.writeExperiment(
                    options.resolvedExperiment == null
                            ? resolvedYaml.get()
                            : Files.readString(options.resolvedExperiment));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + options.resolvedExperiment + ": " + e.getMessage(), e);
        }
        if (!serverManifest.isEmpty()) {
            folder.writeRemoteManifest(serverManifest);
        }
        return folder;
    }

    /** Returns the resolved experiment as a run folder stores it. */
    String redactedExperiment() {
        return redaction(options, experiment.server(), serverManifest).redactText(resolvedYaml.get());
    }

    /** Returns the redaction that the options select. */
    static Redaction redaction(
            final ExperimentOptions options, final ServerLocation server, final String serverManifest) {
        if (!options.redact) {
            return Redaction.NONE;
        }
        final List<String> names = new ArrayList<>(List.of(
                HostManifest.read().getOrDefault("hostName", ""),
                HostFiles.ofThisHost().readText("/proc/sys/kernel/hostname")));
        options.hostsOption.names().forEach(host -> names.addAll(List.of(host.split("[=@]", -1))));
        return redaction(names, server, serverManifest, UserIdentity.read());
    }

    /**
     * Returns the redaction of all hosts and accounts of a run.
     *
     * @param serverManifest the manifest of a server that the user started; empty if there is none.
     */
    static Redaction redaction(
            final List<String> hostNames,
            final ServerLocation server,
            final String serverManifest,
            final UserIdentity user) {
        final List<String> names = new ArrayList<>(hostNames);
        names.addAll(server.hostNames());
        final List<UserIdentity> users = new ArrayList<>(List.of(user));
        Stream.concat(server.hosts().stream(), Stream.of(serverManifest))
                .filter(manifest -> !manifest.isEmpty())
                .forEach(manifest -> {
                    names.addAll(RemoteManifest.namesAndAddresses(manifest));
                    users.add(RemoteManifest.user(manifest));
                });
        // Each name also occurs without its domain; an IP address has none.
        names.addAll(names.stream()
                .filter(name -> !name.matches("[0-9.]*") && name.indexOf(':') < 0)
                .map(name -> name.split("\\.", 2)[0])
                .toList());
        return Redaction.of(names.stream().filter(HostFiles::isAvailable).toList(), users.toArray(UserIdentity[]::new));
    }

    /** Prints the results, writes the report, and returns the exit status. */
    static int reportResults(final PrintStream out, final Path folder, final RunOutcome outcome) {
        Optional<RunResults> results = Optional.empty();
        try {
            final RunResults runResults = RunResults.read(folder);
            out.print(runResults.summaryText());
            results = Optional.of(runResults);
        } catch (final ResultsException e) {
            out.println(e.getMessage());
        }
        if (results.isEmpty() || !outcome.isComplete()) {
            out.println(outcome.notice() + "Run folder: " + folder);
        }
        if (Files.isDirectory(folder.resolve(RunFolder.CAPTURE_DIRECTORY))) {
            out.println("Packet captures: " + folder.resolve(RunFolder.CAPTURE_DIRECTORY));
        }
        if (!outcome.isComplete()) {
            return exitStatus(outcome);
        }
        results.ifPresent(runResults -> RunReports.write(runResults, out));
        return results.map(runResults -> runResults.exitStatus(out::println)).orElse(ExitStatus.FAILED);
    }

    /** Returns the exit status of a run, regardless of its results. */
    static int exitStatus(final RunOutcome outcome) {
        if (!outcome.isComplete()) {
            return outcome.writeError().isEmpty() ? ExitStatus.INTERRUPTED : ExitStatus.IO_ERROR;
        }
        return outcome.failedForks() > 0 ? ExitStatus.FAILED : ExitStatus.OK;
    }
}
