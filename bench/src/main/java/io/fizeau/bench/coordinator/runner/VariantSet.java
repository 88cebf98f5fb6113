package io.fizeau.bench.coordinator.runner;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PLUGIN;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.hosts.ClientFiles;
import io.fizeau.bench.coordinator.hosts.RequestedJvm;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.ForkJvm;
import io.fizeau.bench.coordinator.source.ExternalBuild;
import io.fizeau.bench.coordinator.source.MavenArtifacts;
import io.fizeau.bench.coordinator.source.Revision;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** The variants of an experiment, with their plug-ins, builds and JDKs located on this host. Not thread-safe. */
final class VariantSet {
    /** The transport with which a plug-in is compared by default. */
    static final String DEFAULT_TRANSPORT = "tcp-nio";

    private static final List<Path> OWN_CLASS_PATH =
            PluginLoader.classPaths(BenchProperties.read().classPath()).stream()
                    .flatMap(List::stream)
                    .toList();

    private final RunContext context;
    private final Experiment experiment;
    private final Map<List<String>, Transports> registries = new HashMap<>();
    private final Map<String, Plugin> plugins = new LinkedHashMap<>();
    private final Set<String> bundledPaths = new HashSet<>();
    private final Map<String, Revision> revisions = new HashMap<>();
    private final Map<String, ExternalBuild> builds = new HashMap<>();
    private final Map<String, List<Path>> libraries = new HashMap<>();

    /**
     * Locates the plug-ins, builds and JDKs of all variants, and installs the shared plug-ins in this process. Does not
     * build git revisions.
     *
     * @param transports the specs that all variants measure, which may name a bundled plug-in.
     * @throws ExperimentException if a plug-in, build or JDK is missing, out of date or cannot be loaded.
     */
    VariantSet(final Experiment requested, final List<String> transports, final RunContext context) {
        this.context = context;
        bundledPaths.addAll(context.dispatch().bundledPlugins());
        final List<PlannedVariant> declared = requested.isDefault(AGAINST)
                ? requested.declaredVariants()
                : against(requested.get(AGAINST), requested.get(PLUGIN));
        final Experiment withVariants = requested.without(AGAINST).withVariants(declared);
        for (final PlannedVariant variant : withVariants.variants()) {
            rejectRevisionWithPlugin(variant);
            if (requested.isRemote() && MavenArtifacts.isCoordinates(variant.build())) {
                throw new ExperimentException(
                        variant.key("build"),
                        variant.build()
                                + " cannot be combined with --hosts or --slurm: build a jar or plug-in with that version");
            }
        }
        final List<String> specs = Stream.concat(
                        transports.stream(), declared.stream().map(PlannedVariant::transport))
                .toList();
        // A variant either inherits the shared plug-ins or replaces all of them.
        final boolean isInherited = declared.isEmpty()
                || declared.stream().anyMatch(variant -> variant.plugins().isEmpty());
        this.experiment = withVariants.mapVariants(variant -> {
            final boolean hasPluginsInUse =
                    variant.isNamed() ? !variant.plugins().isEmpty() : isInherited;
            return hasPluginsInUse ? withBundledPlugins(locate(variant), specs) : locate(variant);
        });
        all().forEach(variant -> rejectBundledPluginOfOtherBuild(variant, transports));
        all().forEach(variant -> ExperimentException.attributeTo(variant.key("plugin"), () -> registry(variant)));
        if (!experiment.isDefault(PLUGIN)) {
            Plugin.install(plugins(experiment.sharedVariant()));
        }
    }

    /** Returns the variants {@code base} and {@code candidate} for the values of {@code --against}. */
    private List<PlannedVariant> against(final List<String> baselines, final List<String> candidatePlugins) {
        final List<String> builds = new ArrayList<>();
        final List<String> plugins = new ArrayList<>();
        for (final String baseline : baselines) {
            final Path path = Path.of(baseline);
            final boolean isPlugin =
                    !baseline.equals(PlannedVariant.SELF) && Files.exists(path) && !Plugin.isFizeauBuild(path);
            (isPlugin ? plugins : builds).add(baseline);
        }
        if (builds.size() > 1 || (builds.contains(PlannedVariant.SELF) && !plugins.isEmpty())) {
            throw new ExperimentException(
                    "against", "--against takes one baseline: compare more with 'variants' in an experiment file");
        }
        if (!plugins.isEmpty() && candidatePlugins.isEmpty()) {
            throw new ExperimentException(
                    "against",
                    "--against " + plugins.get(0) + " is no benchmarks.jar; if it is a plug-in, name its other version"
                            + " with --plugin");
        }
        final String build = builds.isEmpty() ? "" : builds.get(0);
        if (plugins.isEmpty() && !candidatePlugins.isEmpty() && isRevision(build)) {
            return PlannedVariant.against(
                    "",
                    ExperimentException.attributeTo(
                            "against",
                            () -> candidatePlugins.stream()
                                    .map(plugin -> PluginRevision.build(build, plugin, context))
                                    .toList()));
        }
        return PlannedVariant.against(build, plugins);
    }

    private static boolean isRevision(final String build) {
        return !build.isEmpty()
                && !build.equals(PlannedVariant.SELF)
                && !isJar(build)
                && !MavenArtifacts.isCoordinates(build);
    }

    private static boolean isJar(final String build) {
        return build.endsWith(".jar") || Files.isRegularFile(Path.of(build));
    }

    /** The user means a revision of the plug-in. That of Fizeau would compare the plug-in with itself. */
    private static void rejectRevisionWithPlugin(final PlannedVariant variant) {
        if (!variant.plugins().isEmpty() && isRevision(variant.build())) {
            throw new ExperimentException(
                    variant.key("build"),
                    "'" + variant.build()
                            + "' is no file: to compare a plug-in with its revision, use only --plugin and --against");
        }
    }

    private PlannedVariant locate(final PlannedVariant variant) {
        final List<String> paths = new ArrayList<>();
        for (final String name : variant.plugins()) {
            final Plugin plugin = ExperimentException.attributeTo(variant.key("plugin"), () -> Plugin.find(name));
            plugins.put(plugin.path(), plugin);
            paths.add(plugin.path());
        }
        final boolean isJar = isJar(variant.build());
        final String build =
                isJar ? Path.of(variant.build()).toAbsolutePath().normalize().toString() : variant.build();
        ExperimentException.check(variant.key("build"), () -> {
            if (isJar) {
                builds.put(build, ExternalBuild.ofJar(variant.build(), Path.of(build)));
            } else if (MavenArtifacts.isCoordinates(build)) {
                // Agrona stays unless the user names it, because the harness and all transports share its buffers.
                libraries.computeIfAbsent(
                        build, any -> MavenArtifacts.resolve(build, List.of("org.agrona"), context.settings()));
            } else if (!build.isEmpty()) {
                revisions.put(build, Revision.find(build, context.settings().home(), context.revisionCache()));
            }
        });
        return variant.withBuild(build).withPlugins(paths).withJdkLocated();
    }

    private PlannedVariant withBundledPlugins(final PlannedVariant variant, final List<String> specs) {
        final List<String> paths = new ArrayList<>(variant.plugins());
        for (final Plugin plugin : ExperimentException.attributeTo(
                variant.key("plugin"),
                () -> BundledPlugins.requiredBy(context.settings().home(), specs, plugins(variant)))) {
            plugins.put(plugin.path(), plugin);
            bundledPaths.add(plugin.path());
            paths.add(plugin.path());
        }
        return variant.withPlugins(paths);
    }

    /** Another build would run this build's plug-in, so a change to the plug-in would go unnoticed. */
    private void rejectBundledPluginOfOtherBuild(final PlannedVariant variant, final List<String> transports) {
        if (variant.build().isEmpty() || libraries.containsKey(variant.build())) {
            return;
        }
        final List<Plugin> userPlugins = plugins(variant).stream()
                .filter(plugin -> !bundledPaths.contains(plugin.path()))
                .toList();
        final List<String> specs = variant.transport().isEmpty() ? transports : List.of(variant.transport());
        for (final Plugin plugin : BundledPlugins.requiredBy(context.settings().home(), specs, userPlugins)) {
            throw new ExperimentException(
                    variant.key("build"),
                    "the build " + variant.build() + " does not contain the plug-in for "
                            + String.join(" and ", plugin.transportNames())
                            + ": to compare two versions of it, use --plugin " + plugin.path()
                            + " --against REVISION");
        }
    }

    /** Returns the experiment with the located variants. */
    Experiment experiment() {
        return experiment;
    }

    private List<PlannedVariant> all() {
        return experiment.variants();
    }

    Transports registry(final PlannedVariant variant) {
        return registries.computeIfAbsent(variant.plugins(), any -> Plugin.load(plugins(variant)));
    }

    /** Returns the transports and layers of a variant's plug-ins, except those of the bundled plug-ins. */
    Set<String> userPluginNames(final PlannedVariant variant) {
        final Set<String> names = new LinkedHashSet<>();
        for (final Plugin plugin : plugins(variant)) {
            if (!bundledPaths.contains(plugin.path())) {
                names.addAll(plugin.providedNames());
            }
        }
        return names;
    }

    /** Returns the code of the last variant's first plug-in, except the bundled ones. With {@code --against}, that is the candidate. */
    Optional<Path> candidatePlugin() {
        return plugins(all().getLast()).stream()
                .filter(plugin -> !bundledPaths.contains(plugin.path()))
                .map(plugin -> plugin.classPath().getFirst())
                .findFirst();
    }

    private List<Plugin> plugins(final PlannedVariant variant) {
        return variant.plugins().stream().map(this::plugin).toList();
    }

    private Plugin plugin(final String path) {
        return Objects.requireNonNull(plugins.get(path), path);
    }

    /** Returns the class path entries of plug-ins with suites that are not on this process's class path. */
    List<Path> missingClassPath() {
        final List<Path> missingEntries = new ArrayList<>(suiteClassPath(plugins.values()));
        missingEntries.removeAll(OWN_CLASS_PATH);
        return missingEntries;
    }

    private static List<Path> suiteClassPath(final Collection<Plugin> plugins) {
        return plugins.stream()
                .filter(plugin -> !plugin.benchmarks().isEmpty())
                .flatMap(plugin -> plugin.classPath().stream())
                .distinct()
                .toList();
    }

    /** Returns the suites of the plug-ins, as values of {@code --suites}. */
    List<String> pluginSuites() {
        return plugins.values().stream()
                .flatMap(plugin -> plugin.benchmarks().keySet().stream())
                .map(benchmark -> Suites.of(benchmark).map(Suite::label).orElse(benchmark))
                .distinct()
                .toList();
    }

    /** Returns the transports that the plug-ins of every variant provide, and each of their layers over TCP. */
    List<String> pluginTransports() {
        final Set<String> commonTransports = new LinkedHashSet<>(providedTransports(all().get(0)));
        all().forEach(variant -> commonTransports.retainAll(providedTransports(variant)));
        return List.copyOf(commonTransports);
    }

    private List<String> providedTransports(final PlannedVariant variant) {
        return Plugin.specs(registry(variant));
    }

    /** Rejects a plug-in of the user that no row uses, and a row whose benchmark is missing from the row's variant. */
    void checkUse(final SuitePlan plan) {
        for (final Plugin plugin : plugins.values()) {
            final List<PlannedVariant> usingVariants = all().stream()
                    .filter(variant -> variant.plugins().contains(plugin.path()))
                    .toList();
            if (!bundledPaths.contains(plugin.path())
                    && usingVariants.stream()
                            .flatMap(variant -> plan.rows(variant).stream())
                            .noneMatch(plugin::isUsedBy)) {
                throw new ExperimentException(
                        usingVariants.isEmpty()
                                ? "plugin"
                                : usingVariants.get(0).key("plugin"),
                        "the plug-in " + plugin.path() + " has no effect: "
                                + (usingVariants.isEmpty()
                                        ? "every variant replaces it"
                                        : "select it with --transports or --suites"));
            }
        }
        for (final PlannedVariant variant : all()) {
            final Set<String> knownBenchmarks =
                    launch(variant, Optional.empty()).benchmarks().keySet();
            for (final PlannedRow row : plan.rows(variant)) {
                if (!knownBenchmarks.contains(row.benchmark())) {
                    throw new ExperimentException(
                            variant.key("plugin"),
                            "no plug-in of variant " + variant.name() + " has " + row.benchmark());
                }
            }
        }
    }

    /** Builds the git revisions that are not cached yet, which takes about a minute each. */
    void buildRevisions() {
        // A build would disturb another measurement.
        revisions.forEach((name, revision) -> builds.put(
                name, context.withLock(() -> revision.build(context.settings().terminal()))));
    }

    /**
     * Checks that a variant can measure its rows, and returns its deployment.
     *
     * @return empty if its revision is not built yet.
     */
    Optional<Deployment> deploy(final PlannedVariant variant, final SuitePlan plan) {
        final Optional<ExternalBuild> externalBuild = Optional.ofNullable(builds.get(variant.build()));
        final ForkLaunch launch = launch(variant, externalBuild);
        final List<PlannedRow> rows = plan.rows(variant);
        ExperimentException.check(
                variant.key(variant.jvmArgs().isEmpty() ? "java" : "jvmArgs"),
                () -> rows.forEach(
                        row -> ForkJvm.checkStart(launch.java(row.benchmark()), launch.jvmArgs(row.benchmark()))));
        if (variant.build().isEmpty()) {
            return Optional.of(
                    variant.hasOtherJdk()
                            ? ExperimentException.attributeTo(
                                    variant.key("java"), () -> Deployment.ofOtherBuild(variant, rows, launch))
                            : Deployment.ofThisBuild(variant, rows, registry(variant), launch));
        }
        if (libraries.containsKey(variant.build())) {
            return Optional.of(ExperimentException.attributeTo(
                    variant.key("build"),
                    () -> Deployment.ofOtherBuild(variant, rows, withLibraries(launch, variant))));
        }
        return externalBuild.map(build -> ExperimentException.attributeTo(variant.key("build"), () -> {
            build.requireSameJmh(BuildInfo.read(context.settings().home()));
            return Deployment.ofOtherBuild(variant, rows, launch);
        }));
    }

    /** Returns the identity of a deployed variant's build, given that of this build. */
    BuildInfo buildInfo(final PlannedVariant variant, final BuildInfo ownBuild) {
        final ExternalBuild build = builds.get(variant.build());
        if (build != null) {
            return build.buildInfo();
        }
        return libraries.containsKey(variant.build()) ? ownBuild.withoutDependencies() : ownBuild;
    }

    private ForkLaunch withLibraries(final ForkLaunch launch, final PlannedVariant variant) {
        try {
            return launch.withLibraries(libraries.getOrDefault(variant.build(), List.of()));
        } catch (final IOException e) {
            throw TransportException.badRequest(variant.build() + " cannot be read: " + e.getMessage(), e);
        }
    }

    private ForkLaunch launch(final PlannedVariant variant, final Optional<ExternalBuild> externalBuild) {
        final List<Path> classPath =
                new ArrayList<>(externalBuild.map(build -> List.of(build.jar())).orElse(OWN_CLASS_PATH));
        final Map<String, BenchmarkListEntry> benchmarks =
                new HashMap<>(externalBuild.map(ExternalBuild::benchmarks).orElseGet(BenchmarkEntries::installed));
        classPath.removeAll(suiteClassPath(plugins.values()));
        plugins.values()
                .forEach(plugin ->
                        benchmarks.keySet().removeAll(plugin.benchmarks().keySet()));
        classPath.addAll(suiteClassPath(plugins(variant)));
        plugins(variant).forEach(plugin -> benchmarks.putAll(plugin.benchmarks()));
        return new ForkLaunch(
                variant.java(),
                variant.jvmArgs(),
                PluginLoader.toPropertyValue(List.of(classPath)),
                Plugin.classPaths(plugins(variant)),
                benchmarks);
    }

    /**
     * Returns the JVMs that other hosts must allow: the JVM of each variant, and that JVM with the options that each
     * benchmark of a plug-in or of another build declares. Call {@link #buildRevisions} first.
     */
    List<RequestedJvm> jvms() {
        final List<RequestedJvm> jvms = new ArrayList<>();
        for (final PlannedVariant variant : all()) {
            final Optional<ExternalBuild> build = Optional.ofNullable(builds.get(variant.build()));
            final ForkLaunch launch = launch(variant, build);
            jvms.add(new RequestedJvm(variant.java(), variant.jvmArgs()));
            Stream.concat(
                            plugins(variant).stream().map(Plugin::benchmarks),
                            build.map(ExternalBuild::benchmarks).stream())
                    .flatMap(benchmarks -> benchmarks.keySet().stream())
                    .forEach(benchmark -> jvms.add(new RequestedJvm(variant.java(), launch.jvmArgs(benchmark))));
        }
        return jvms;
    }

    /** Returns the files that other hosts need. Call {@link #buildRevisions} first. */
    List<Path> files() {
        return Stream.concat(
                        builds.values().stream().map(ExternalBuild::jar),
                        plugins.values().stream().flatMap(plugin -> plugin.classPath().stream()))
                .toList();
    }

    /** Returns a variant with its revision as a commit hash, and without the bundled plug-ins, which are implied. */
    PlannedVariant repeatable(final PlannedVariant variant) {
        final Revision revision = revisions.get(variant.build());
        return variant.withBuild(revision == null ? variant.build() : revision.commit())
                .withPlugins(variant.plugins().stream()
                        .filter(path -> !bundledPaths.contains(path))
                        .toList());
    }

    /** Returns a variant with the paths of a host on which the {@link #files} are installed. */
    PlannedVariant onHost(final PlannedVariant variant, final ClientFiles host) {
        final List<String> classPaths = variant.plugins().stream()
                .map(path -> classPathOnHost(path, host))
                .toList();
        final ExternalBuild build = builds.get(variant.build());
        return variant.withBuild(
                        build == null ? variant.build() : host.path(build.jar()).toString())
                .withPlugins(classPaths);
    }

    /** Returns the class paths that the bundled plug-ins have on a host, where they would pass for the user's. */
    List<String> bundledPluginsOnHost(final ClientFiles host) {
        return bundledPaths.stream().map(path -> classPathOnHost(path, host)).toList();
    }

    private String classPathOnHost(final String pluginPath, final ClientFiles host) {
        return PluginLoader.toPropertyValue(
                List.of(plugin(pluginPath).classPath().stream().map(host::path).toList()));
    }
}
