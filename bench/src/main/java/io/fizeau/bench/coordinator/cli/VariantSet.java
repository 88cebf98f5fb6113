package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.hosts.ClientFiles;
import io.fizeau.bench.coordinator.hosts.RequestedJvm;
import io.fizeau.bench.coordinator.jar.AgentWorkspace;
import io.fizeau.bench.coordinator.jar.MavenArtifacts;
import io.fizeau.bench.coordinator.plan.BenchmarkEntries;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runner.Deployment;
import io.fizeau.bench.coordinator.runner.ExternalBuild;
import io.fizeau.bench.coordinator.runner.ForkJvm;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.coordinator.runner.Revision;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** The variants of an experiment, with their plug-ins, builds and JDKs located on this host. Not thread-safe. */
final class VariantSet {
    static final String SELF = "self";

    private final LaunchSettings settings;
    private final PlannedVariant sharedSettings;
    private final List<PlannedVariant> declaredVariants;
    private final Map<String, Plugin> plugins = new LinkedHashMap<>();
    private final Set<String> bundledPaths = new HashSet<>();
    private final Map<String, Revision> revisions = new HashMap<>();
    private final Map<String, ExternalBuild> builds = new HashMap<>();
    private final Map<String, List<Path>> libraries = new HashMap<>();

    /**
     * Locates the plug-ins, builds and JDKs of all variants, and installs the shared plug-ins in this process. Does not
     * build git revisions.
     *
     * @param sharedSettings the settings that all variants inherit.
     * @param declaredVariants the named variants; empty if there are none.
     * @param transports the specs that all variants measure, which may name a bundled plug-in.
     * @throws ExperimentException if a plug-in, build or JDK is missing, out of date or cannot be loaded.
     */
    VariantSet(
            final LaunchSettings settings,
            final PlannedVariant sharedSettings,
            final List<PlannedVariant> declaredVariants,
            final List<String> transports) {
        this.settings = settings;
        declaredVariants.forEach(variant -> rejectRevisionWithPlugin(variant.withDefaults(sharedSettings)));
        final PlannedVariant shared = locate(sharedSettings);
        final List<PlannedVariant> declared =
                declaredVariants.stream().map(this::locate).toList();
        final List<String> specs = Stream.concat(
                        transports.stream(), declared.stream().map(PlannedVariant::transport))
                .toList();
        // A variant either inherits the shared plug-ins or replaces all of them.
        final boolean isInherited = declared.isEmpty()
                || declared.stream().anyMatch(variant -> variant.plugins().isEmpty());
        this.sharedSettings = isInherited ? withBundledPlugins(shared, specs) : shared;
        this.declaredVariants = declared.stream()
                .map(variant -> variant.plugins().isEmpty() ? variant : withBundledPlugins(variant, specs))
                .toList();
        all().forEach(variant -> rejectBundledPluginOfOtherBuild(variant, transports));
        all().forEach(variant -> ExperimentException.attributeTo(variant.key("plugin"), () -> registry(variant)));
        Plugin.install(plugins(this.sharedSettings));
        if (!sharedSettings.java().isEmpty()
                && !declaredVariants.isEmpty()
                && declaredVariants.stream().noneMatch(variant -> variant.java().isEmpty())) {
            throw new ExperimentException("java", "--java has no effect: every variant sets its own");
        }
        for (final String option : sharedSettings.jvmArgs()) {
            if (all().stream().noneMatch(variant -> variant.jvmArgs().contains(option))) {
                throw new ExperimentException("jvmArgs", option + " has no effect: every variant replaces it");
            }
        }
    }

    /** Returns the variants {@code base} and {@code candidate} for the values of {@code --against}. */
    static List<PlannedVariant> against(final List<String> baselines, final List<String> candidatePlugins) {
        final List<String> builds = new ArrayList<>();
        final List<String> plugins = new ArrayList<>();
        for (final String baseline : baselines) {
            final Path path = Path.of(baseline);
            final boolean isPlugin = !baseline.equals(SELF) && Files.exists(path) && !Plugin.isFizeauBuild(path);
            (isPlugin ? plugins : builds).add(baseline);
        }
        if (builds.size() > 1 || (builds.contains(SELF) && !plugins.isEmpty())) {
            throw new ExperimentException(
                    "against", "--against takes one baseline: compare more with 'variants' in an experiment file");
        }
        if (!plugins.isEmpty() && candidatePlugins.isEmpty()) {
            throw new ExperimentException(
                    "against",
                    "--against " + plugins.get(0) + " is no benchmarks.jar; if it is a plug-in, name its other version"
                            + " with --plugin");
        }
        final String build = builds.isEmpty() || builds.contains(SELF) ? "" : builds.get(0);
        return List.of(
                new PlannedVariant("base", "", build, plugins, "", List.of()), PlannedVariant.named("candidate"));
    }

    private static boolean isJar(final String build) {
        return build.endsWith(".jar") || Files.isRegularFile(Path.of(build));
    }

    /** The user means a revision of the plug-in. That of Fizeau would compare the plug-in with itself. */
    private static void rejectRevisionWithPlugin(final PlannedVariant variant) {
        if (!variant.plugins().isEmpty()
                && !variant.build().isEmpty()
                && !isJar(variant.build())
                && !MavenArtifacts.isCoordinates(variant.build())) {
            throw new ExperimentException(
                    variant.key("build"),
                    "'" + variant.build()
                            + "' is no file, and Fizeau cannot build a revision of a plug-in: build it in a"
                            + " 'git worktree', and give that directory to --against");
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
                libraries.computeIfAbsent(build, this::resolveLibraries);
            } else if (!build.isEmpty()) {
                revisions.put(
                        build,
                        Revision.find(
                                build,
                                settings.home(),
                                settings.cacheDirectory().resolve("against")));
            }
        });
        final String java =
                ExperimentException.attributeTo(variant.key("java"), () -> JdkLocator.executable(variant.java()));
        return new PlannedVariant(variant.name(), variant.transport(), build, paths, java, variant.jvmArgs());
    }

    /** Keeps Agrona unless the user names it, because the harness and all transports share its buffers. */
    private List<Path> resolveLibraries(final String coordinates) {
        settings.terminal().out().println("Resolving " + coordinates + " with Maven");
        try (AgentWorkspace workspace = new AgentWorkspace()) {
            return MavenArtifacts.resolve(coordinates, List.of("org.agrona"), settings.home(), workspace);
        } catch (final IOException e) {
            throw new UncheckedIOException(String.valueOf(e.getMessage()), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    private PlannedVariant withBundledPlugins(final PlannedVariant variant, final List<String> specs) {
        final List<String> paths = new ArrayList<>(variant.plugins());
        for (final Plugin plugin : ExperimentException.attributeTo(
                variant.key("plugin"), () -> BundledPlugins.requiredBy(settings.home(), specs, plugins(variant)))) {
            plugins.put(plugin.path(), plugin);
            bundledPaths.add(plugin.path());
            paths.add(plugin.path());
        }
        return new PlannedVariant(
                variant.name(), variant.transport(), variant.build(), paths, variant.java(), variant.jvmArgs());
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
        for (final Plugin plugin : BundledPlugins.requiredBy(settings.home(), specs, userPlugins)) {
            throw new ExperimentException(
                    variant.key("build"),
                    "the build " + variant.build() + " does not contain the plug-in for "
                            + String.join(" and ", plugin.transportNames())
                            + ": to compare two versions of it, use --plugin " + plugin.path()
                            + " --against OLD_DIRECTORY");
        }
    }

    /**
     * Returns the variants with the shared settings applied, or a single unnamed variant if no variants are declared.
     */
    List<PlannedVariant> all() {
        return declaredVariants.isEmpty()
                ? List.of(sharedSettings)
                : declaredVariants.stream()
                        .map(variant -> variant.withDefaults(sharedSettings))
                        .toList();
    }

    Transports registry(final PlannedVariant variant) {
        return Plugin.load(plugins(variant));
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

    private List<Plugin> plugins(final PlannedVariant variant) {
        return variant.plugins().stream().map(this::plugin).toList();
    }

    private Plugin plugin(final String path) {
        return Objects.requireNonNull(plugins.get(path), path);
    }

    /** Returns the class path entries of plug-ins with suites that are not on this process's class path. */
    List<Path> missingClassPath() {
        final List<Path> missingEntries = new ArrayList<>(suiteClassPath(plugins.values()));
        missingEntries.removeAll(ownClassPath());
        return missingEntries;
    }

    private static List<Path> ownClassPath() {
        return PluginLoader.classPaths(BenchProperties.read().classPath()).stream()
                .flatMap(List::stream)
                .toList();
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
        final Transports registry = registry(variant);
        return Stream.concat(
                        registry.transports().values().stream()
                                .filter(PluginLoader::isPlugin)
                                .map(Transport::name),
                        registry.layers().values().stream()
                                .filter(PluginLoader::isPlugin)
                                .map(layer -> ExperimentOptions.DEFAULT_TRANSPORT + '+' + layer.name()))
                .toList();
    }

    /** Rejects a plug-in of the user that no row uses, and a row whose benchmark is missing from the row's variant. */
    void checkUse(final RunPlan plan) {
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
        revisions.forEach((name, revision) -> builds.put(name, revision.build(settings.terminal())));
    }

    boolean hasRevisions() {
        return !revisions.isEmpty();
    }

    /**
     * Checks that a variant can measure its rows, and returns its deployment.
     *
     * @return empty if its revision is not built yet.
     */
    Optional<Deployment> deploy(final PlannedVariant variant, final RunPlan plan, final BuildInfo ownBuild) {
        final Optional<ExternalBuild> externalBuild = Optional.ofNullable(builds.get(variant.build()));
        final ForkLaunch launch = launch(variant, externalBuild);
        final List<PlannedRow> rows = plan.rows(variant);
        ExperimentException.check(
                variant.key(variant.jvmArgs().isEmpty() ? "java" : "jvmArgs"), () -> ForkJvm.checkStart(rows, launch));
        if (variant.build().isEmpty()) {
            return Optional.of(Deployment.ofThisBuild(variant, rows, ownBuild, launch));
        }
        if (libraries.containsKey(variant.build())) {
            return Optional.of(ExperimentException.attributeTo(
                    variant.key("build"),
                    () -> Deployment.ofOtherBuild(
                            variant, rows, ownBuild.withoutDependencies(), withLibraries(launch, variant))));
        }
        return externalBuild.map(build -> ExperimentException.attributeTo(variant.key("build"), () -> {
            build.requireSameJmh(ownBuild);
            return Deployment.ofOtherBuild(variant, rows, build.buildInfo(), launch);
        }));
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
                new ArrayList<>(externalBuild.map(build -> List.of(build.jar())).orElseGet(VariantSet::ownClassPath));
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
     * plug-in benchmark declares.
     */
    List<RequestedJvm> jvms() {
        final List<RequestedJvm> jvms = new ArrayList<>();
        for (final PlannedVariant variant : all()) {
            final ForkLaunch launch = launch(variant, Optional.empty());
            jvms.add(new RequestedJvm(variant.java(), variant.jvmArgs()));
            plugins(variant).stream()
                    .flatMap(plugin -> plugin.benchmarks().keySet().stream())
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

    /** Returns the keys of an experiment file that define these variants, with revisions as commit hashes. Bundled plug-ins are implied. */
    Map<String, Object> keys() {
        return keys(
                path -> bundledPaths.contains(path) ? Stream.empty() : Stream.of(path),
                build -> Optional.ofNullable(revisions.get(build))
                        .map(Revision::commit)
                        .orElse(build));
    }

    /**
     * Returns the keys of an experiment file that define these variants, for a host on which {@link #files} are
     * installed.
     */
    Map<String, Object> keys(final ClientFiles host) {
        return keys(
                path -> Stream.of(PluginLoader.toPropertyValue(List.of(
                        plugin(path).classPath().stream().map(host::path).toList()))),
                build -> Optional.ofNullable(builds.get(build))
                        .map(externalBuild -> host.path(externalBuild.jar()).toString())
                        .orElse(build));
    }

    private Map<String, Object> keys(final Function<String, Stream<String>> plugin, final UnaryOperator<String> build) {
        final Function<PlannedVariant, Map<String, Object>> fields = variant -> {
            final Map<String, Object> keys = new LinkedHashMap<>();
            keys.put("transport", variant.transport());
            keys.put("build", build.apply(variant.build()));
            keys.put("plugin", variant.plugins().stream().flatMap(plugin).toList());
            keys.put("java", variant.java());
            keys.put(
                    "jvmArgs", variant.jvmArgs().stream().map(JvmOptions::quote).toList());
            return keys;
        };
        final Map<String, Object> keys = fields.apply(sharedSettings);
        if (!declaredVariants.isEmpty()) {
            final Map<String, Object> variants = new LinkedHashMap<>();
            declaredVariants.forEach(variant -> variants.put(variant.name(), fields.apply(variant)));
            keys.put(ExperimentFile.VARIANTS, variants);
        }
        return keys;
    }
}
