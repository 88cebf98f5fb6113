package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.TckOutcome;
import io.fizeau.results.suite.SuiteDescriptor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A variant whose build and plug-ins have been resolved, and have been checked to support the variant's rows.
 * Immutable.
 *
 * @param transportMetadata the metadata that the variant's build reports for each transport, by spec; see
 *     {@link BuildQueryMain}.
 */
record Deployment(PlannedVariant variant, ForkLaunch launch, Map<String, Map<String, Object>> transportMetadata) {

    private static final long TCK_TIMEOUT_S = 600;

    /** Returns the deployment of a variant that uses this build in this process's JDK. */
    static Deployment ofThisBuild(
            final PlannedVariant variant,
            final List<PlannedRow> rows,
            final Transports registry,
            final ForkLaunch launch) {
        final Map<String, Map<String, Object>> transportMetadata = new LinkedHashMap<>();
        specs(rows).forEach(spec -> transportMetadata.put(spec, BuildQueryMain.transport(registry.resolve(spec))));
        return new Deployment(variant, launch, transportMetadata);
    }

    /**
     * Returns the deployment of a variant that uses another build, other libraries or another JDK. Starts a JVM to query it.
     *
     * @throws TransportException if that build cannot measure one of the rows.
     */
    static Deployment ofOtherBuild(final PlannedVariant variant, final List<PlannedRow> rows, final ForkLaunch launch) {
        BuildCompatibility.checkBenchmarks(variant.build(), launch.benchmarks(), rows);
        return new Deployment(variant, launch, BuildCompatibility.checkTransports(query(variant, launch), specs(rows)));
    }

    /**
     * Returns the manifest entries for the variant's transports. Runs the TCK for each transport that requires it
     * and has no cached result, which takes several seconds.
     *
     * @param cacheDirectory the directory of cached TCK results.
     * @param skipTck true to use only cached results.
     * @param pluginNames the transports and layers that the plug-ins of the user provide.
     * @param baselines see {@link io.fizeau.bench.coordinator.plan.Tuning#baselines()}.
     */
    List<ManifestTransport> transportEntries(
            final BuildInfo build,
            final Path cacheDirectory,
            final boolean skipTck,
            final Set<String> pluginNames,
            final Map<String, String> baselines,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {
        final Transports registry = registry(launch);
        final TckCache tckCache = tckCache(build, cacheDirectory);
        final TckResults tckResults = variant.build().isEmpty()
                        && !variant.hasOtherJdk()
                        && launch.plugins().equals(PluginLoader.currentPropertyValue())
                ? new TckResults(tckCache, progress, shutdown)
                : new TckResults(tckCache, progress, shutdown, this::runTck);
        final Function<ConfiguredTransport, TckOutcome> tck = skipTck ? tckResults::cachedResult : tckResults::getOrRun;
        final List<ManifestTransport> entries = new ArrayList<>();
        transportMetadata.forEach((spec, metadata) -> {
            final ConfiguredTransport transport = registry.resolve(spec);
            entries.add(TransportEntries.of(
                    registry,
                    transport,
                    metadata,
                    TckResults.isRequired(transport, pluginNames, hasOtherLibraries())
                            ? tck.apply(transport)
                            : TckOutcome.NOT_APPLICABLE,
                    pluginNames,
                    baselines.getOrDefault(spec, "")));
        });
        return entries;
    }

    /** Returns how often {@link #transportEntries} will run the TCK. Reads the build only if a transport requires it. */
    long pendingTckCount(final Supplier<BuildInfo> build, final Path cacheDirectory, final Set<String> pluginNames) {
        final List<ConfiguredTransport> required = transportMetadata.keySet().stream()
                .map(registry(launch)::resolve)
                .filter(transport -> TckResults.isRequired(transport, pluginNames, hasOtherLibraries()))
                .toList();
        if (required.isEmpty()) {
            return 0;
        }
        final TckCache cache = tckCache(build.get(), cacheDirectory);
        return required.stream()
                .map(TckResults::checkedSpec)
                .distinct()
                .filter(spec -> cache.find(spec).isEmpty())
                .count();
    }

    private TckCache tckCache(final BuildInfo build, final Path directory) {
        return new TckCache(
                directory,
                registry(launch),
                hasOtherLibraries() ? launch.codeHash() : build.jarSha256(),
                launch.java().isEmpty() ? JdkLocator.defaultExecutable() : launch.java());
    }

    private boolean hasOtherLibraries() {
        return !launch.swap().libraries().isEmpty();
    }

    private TckOutcome runTck(final String spec, final Consumer<String> onTest) {
        return Json.MAPPER.convertValue(
                query(variant, launch).execute(TCK_TIMEOUT_S, onTest, List.of(BuildQueryMain.TCK_QUERY, spec)),
                TckOutcome.class);
    }

    private static BuildQuery query(final PlannedVariant variant, final ForkLaunch launch) {
        final String name = variant.build().isEmpty()
                ? "the JVM " + (launch.java().isEmpty() ? "of this build" : launch.java())
                : "--against " + variant.build();
        final String remedy = variant.build().isEmpty()
                ? "compile each plug-in for that Java, or select another with --java"
                : "measure each from its own working tree, and compare several runs of both";
        return new BuildQuery(name, launch.java(), launch.classPath(), launch.plugins(), remedy);
    }

    private static Transports registry(final ForkLaunch launch) {
        return Transports.load(Deployment.class.getClassLoader(), launch.plugins());
    }

    private static List<String> specs(final List<PlannedRow> rows) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.params().get(SuiteDescriptor.TRANSPORT)))
                .distinct()
                .toList();
    }
}
