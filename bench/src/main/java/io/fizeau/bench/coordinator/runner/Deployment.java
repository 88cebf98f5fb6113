package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.Variant;
import io.fizeau.bench.coordinator.progress.Progress;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.coordinator.runner.KitVerdicts.KitCache;
import io.fizeau.bench.coordinator.runner.OtherBuild.BuildQuestion;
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
 * @param statements maps the spec of each of its transports to what its build reports, see {@link BuildStatement#transport}.
 * @param warnings differences between its build and this one.
 */
public record Deployment(
        Variant variant,
        BuildFacts build,
        ForkLaunch launch,
        Map<String, Map<String, Object>> statements,
        List<String> warnings) {
    private static final long TCK_TIMEOUT_S = 600;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the deployment of a variant that uses this build. */
    public static Deployment ofThisBuild(
            final Variant variant, final List<Row> rows, final BuildFacts build, final ForkLaunch launch) {
        final Transports registry = registry(launch);
        final Map<String, Map<String, Object>> statements = new LinkedHashMap<>();
        specs(rows).forEach(spec -> statements.put(spec, BuildStatement.transport(registry.resolve(spec))));
        return new Deployment(variant, build, launch, statements, List.of());
    }

    /**
     * Returns the deployment of a variant that uses another build. Starts a JVM to query it.
     *
     * @throws TransportException if that build cannot measure one of the rows.
     */
    public static Deployment ofOtherBuild(
            final Variant variant, final List<Row> rows, final OtherBuild other, final ForkLaunch launch) {
        final List<String> warnings = BuildCompatibility.checkBenchmarks(other.asked(), launch.benchmarks(), rows);
        return new Deployment(
                variant,
                other.facts(),
                launch,
                BuildCompatibility.checkTransports(question(other.asked(), launch), specs(rows)),
                warnings);
    }

    /**
     * Returns the manifest's entries for its transports. Runs the TCK for each that has no cached result, which takes seconds.
     *
     * @param cache the directory of cached TCK results.
     * @param skipsTck whether only cached results are used.
     */
    public List<Manifest.TransportEntry> transports(
            final Path cache, final boolean skipsTck, final Progress progress, final Interruption interruption) {
        final Transports registry = registry(launch);
        final KitCache results = new KitCache(cache, registry, build.jarSha256());
        final KitVerdicts verdicts =
                variant.build().isEmpty() && launch.plugins().equals(PluginLoader.installed())
                        ? new KitVerdicts(results, progress, interruption)
                        : new KitVerdicts(results, progress, interruption, this::runTck);
        final List<Manifest.TransportEntry> entries = new ArrayList<>();
        statements.forEach((spec, statement) -> {
            final ConfiguredTransport transport = registry.resolve(spec);
            entries.add(TransportEntries.of(
                    registry, transport, statement, skipsTck ? verdicts.known(transport) : verdicts.of(transport)));
        });
        return entries;
    }

    private Manifest.Kit runTck(final String spec, final Consumer<String> onTest) {
        return JSON.convertValue(
                question(variant.build(), launch).ask(TCK_TIMEOUT_S, onTest, List.of(BuildStatement.KIT, spec)),
                Manifest.Kit.class);
    }

    private static BuildQuestion question(final String build, final ForkLaunch launch) {
        return new BuildQuestion(build, launch.classPath(), launch.plugins());
    }

    private static Transports registry(final ForkLaunch launch) {
        return Transports.load(Deployment.class.getClassLoader(), launch.plugins());
    }

    private static List<String> specs(final List<Row> rows) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.params().get(Suite.TRANSPORT)))
                .distinct()
                .toList();
    }
}
