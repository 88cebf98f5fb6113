package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.progress.ProgressListener;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.MeasuredTransportEntry;
import io.fizeau.bench.coordinator.runfolder.TckEntry;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.suite.Suite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A variant whose build and plug-ins were found and can measure its rows. Immutable.
 *
 * @param transportMetadata the metadata that its build reports for each transport, by spec; see
 *     {@link BuildStatement#transport}.
 * @param warnings differences between its build and this one.
 */
public record Deployment(
        PlannedVariant variant,
        BuildInfo build,
        ForkLaunch launch,
        Map<String, Map<String, Object>> transportMetadata,
        List<String> warnings) {
    private static final long TCK_TIMEOUT_S = 600;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the deployment of a variant that uses this build. */
    public static Deployment ofThisBuild(
            final PlannedVariant variant, final List<PlannedRow> rows, final BuildInfo build, final ForkLaunch launch) {
        final Transports registry = registry(launch);
        final Map<String, Map<String, Object>> transportMetadata = new LinkedHashMap<>();
        specs(rows).forEach(spec -> transportMetadata.put(spec, BuildStatement.transport(registry.resolve(spec))));
        return new Deployment(variant, build, launch, transportMetadata, List.of());
    }

    /**
     * Returns the deployment of a variant that uses another build. Starts a JVM to query it.
     *
     * @throws TransportException if that build cannot measure one of the rows.
     */
    public static Deployment ofOtherBuild(
            final PlannedVariant variant,
            final List<PlannedRow> rows,
            final ExternalBuild other,
            final ForkLaunch launch) {
        final List<String> warnings = BuildCompatibility.checkBenchmarks(other.name(), launch.benchmarks(), rows);
        return new Deployment(
                variant,
                other.buildInfo(),
                launch,
                BuildCompatibility.checkTransports(query(other.name(), launch), specs(rows)),
                warnings);
    }

    /**
     * Returns the manifest's entries for its transports. Runs the TCK for each that has no cached result, which takes seconds.
     *
     * @param cache the directory of cached TCK results.
     * @param skipsTck whether only cached results are used.
     */
    public List<MeasuredTransportEntry> transports(
            final Path cache,
            final boolean skipsTck,
            final ProgressListener progress,
            final GracefulShutdown interruption) {
        final Transports registry = registry(launch);
        final TckCache results = new TckCache(cache, registry, build.jarSha256());
        final TckResults verdicts =
                variant.build().isEmpty() && launch.plugins().equals(PluginLoader.installed())
                        ? new TckResults(results, progress, interruption)
                        : new TckResults(results, progress, interruption, this::runTck);
        final List<MeasuredTransportEntry> entries = new ArrayList<>();
        transportMetadata.forEach((spec, metadata) -> {
            final ConfiguredTransport transport = registry.resolve(spec);
            entries.add(TransportEntries.of(
                    registry, transport, metadata, skipsTck ? verdicts.cached(transport) : verdicts.of(transport)));
        });
        return entries;
    }

    private TckEntry runTck(final String spec, final Consumer<String> onTest) {
        return JSON.convertValue(
                query(variant.build(), launch).execute(TCK_TIMEOUT_S, onTest, List.of(BuildStatement.TCK, spec)),
                TckEntry.class);
    }

    private static BuildQuery query(final String build, final ForkLaunch launch) {
        return new BuildQuery(build, launch.classPath(), launch.plugins());
    }

    private static Transports registry(final ForkLaunch launch) {
        return Transports.load(Deployment.class.getClassLoader(), launch.plugins());
    }

    private static List<String> specs(final List<PlannedRow> rows) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.params().get(Suite.TRANSPORT)))
                .distinct()
                .toList();
    }
}
