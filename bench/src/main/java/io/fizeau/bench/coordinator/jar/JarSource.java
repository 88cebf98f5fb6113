package io.fizeau.bench.coordinator.jar;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BUILD_COMMAND;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.RoundPolicy;
import io.fizeau.bench.coordinator.plan.RowCatalog;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.ForkJvm;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.coordinator.runfolder.VariantEntries;
import io.fizeau.bench.coordinator.source.BenchmarkSource;
import io.fizeau.bench.coordinator.source.CodeHash;
import io.fizeau.bench.coordinator.source.ForkProfiler;
import io.fizeau.bench.coordinator.source.MavenArtifacts;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.Revision;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Variant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The benchmarks of a user's JMH jar. Each variant has its own jar, JMH and JVM. Used by one thread. */
public final class JarSource implements BenchmarkSource {
    /** Makes any JMH use the only blackholes that those before 1.34 have by default. */
    private static final String FULL_BLACKHOLES = "-Djmh.blackhole.autoDetect=false";

    private final RunContext context;
    private final ClassPath jar;
    private final List<Path> entries;
    private final Experiment experiment;
    private final AgentWorkspace workspace;
    private final List<JarCatalog> catalogs = new ArrayList<>();

    /** Checks the variants of a jar's experiment. Their jars are located by {@link #catalog}. */
    public JarSource(final Experiment requested, final RunContext context) {
        this.context = context;
        this.jar = requested.jar().orElseThrow();
        this.entries = entries(jar);
        this.experiment = requested
                .without(AGAINST)
                .withVariants(variants(requested))
                .mapVariants(PlannedVariant::withJdkLocated);
        BUILD_COMMAND.rejectIf(
                !experiment.isDefault(BUILD_COMMAND)
                        && experiment.variants().stream().noneMatch(JarSource::isRevision),
                "has no effect without a git revision as the baseline");
        try {
            this.workspace = new AgentWorkspace();
        } catch (final IOException e) {
            throw unchecked(e);
        }
    }

    private List<PlannedVariant> variants(final Experiment requested) {
        final List<String> baselines = requested.get(AGAINST);
        if (baselines.size() != 1 && requested.declaredVariants().size() < 2) {
            throw new ExperimentException(
                    AGAINST.name(),
                    "a jar needs either one --against (another jar, a git revision, GROUP:ARTIFACT:VERSION or self), or an"
                            + " experiment file with at least two variants");
        }
        final List<PlannedVariant> variants = new ArrayList<>();
        for (final PlannedVariant variant : baselines.isEmpty()
                ? requested.declaredVariants()
                : PlannedVariant.against(baselines.get(0), List.of())) {
            if (!variant.transport().isEmpty() || !variant.plugins().isEmpty()) {
                throw new ExperimentException(
                        variant.key("transport"), "a variant of a jar has only 'build', 'java' and 'jvmArgs'");
            }
            variants.add(variant.build().isEmpty() ? variant.withBuild(jar.toString()) : variant);
        }
        return variants;
    }

    private static boolean isRevision(final PlannedVariant variant) {
        return !isCode(variant) && !MavenArtifacts.isCoordinates(variant.build());
    }

    private static boolean isCode(final PlannedVariant variant) {
        return ClassPath.parse(variant.build()).namesCode();
    }

    private static List<Path> entries(final ClassPath code) {
        try {
            final List<Path> entries = code.entries(Path.of(""));
            JarCatalog.requireJmh(code.toString(), entries);
            return entries;
        } catch (final NoSuchFileException e) {
            throw TransportException.badRequest(e.getFile() + " does not exist: build it first, or omit it", e);
        } catch (final IOException e) {
            throw TransportException.badRequest(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public Experiment experiment() {
        return experiment;
    }

    /** Finds, builds or downloads the code of each variant, and lets its own JMH list the benchmarks. */
    @Override
    public RowCatalog catalog() {
        try {
            for (final PlannedVariant variant : experiment.variants()) {
                final JarVariant located = locate(variant);
                catalogs.add(JarCatalog.read(located, located.jmhProperties(), workspace));
            }
            if (JarCatalog.differInBlackholes(catalogs)) {
                for (int i = 0; i < catalogs.size(); i++) {
                    final JarVariant variant = catalogs.get(i).variant();
                    catalogs.set(
                            i,
                            JarCatalog.read(
                                    variant,
                                    BenchmarkJvm.override(List.of(FULL_BLACKHOLES), variant.jmhProperties()),
                                    workspace));
                }
            }
        } catch (final IOException e) {
            throw unchecked(e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
        return (planned, policy, host) ->
                new JarPlan(catalogs, difference(planned, policy), planned, policy, context.dispatch());
    }

    /** A user who sets the rounds or a precision wants the scores, whatever has changed. */
    private Optional<CodeDifference> difference(final Experiment planned, final RoundPolicy policy) {
        try {
            return policy.timeLimit().isEmpty() || planned.has(PRECISION)
                    ? Optional.empty()
                    : CodeDifference.of(
                            catalogs.stream().map(JarCatalog::variant).toList());
        } catch (final IOException e) {
            throw unchecked(e);
        }
    }

    /** A dry run uses the given jar in place of a revision that is not built. */
    private JarVariant locate(final PlannedVariant variant) throws IOException {
        final String build = variant.build();
        if (isCode(variant)) {
            return new JarVariant(variant, entries(ClassPath.parse(build)), List.of(), "");
        }
        if (!isRevision(variant)) {
            final List<Path> libraries = MavenArtifacts.resolve(build, List.of(), context.settings());
            return new JarVariant(variant, entries, ShadedLibraries.like(entries, libraries, workspace), "");
        }
        final Revision revision = Revision.ofJar(build, jar, experiment.get(BUILD_COMMAND), context.revisionCache());
        final Supplier<List<Path>> builder =
                () -> revision.buildClassPath(context.settings().terminal());
        if (revision.isBuilt()) {
            return new JarVariant(variant, builder.get(), List.of(), revision.commit());
        }
        // The build would disturb another measurement.
        return new JarVariant(
                variant, context.isDryRun() ? entries : context.withLock(builder), List.of(), revision.commit());
    }

    @Override
    public List<PreparedVariant> prepare(final Plan plan) {
        for (final PlannedRow row : plan.schedule().rows()) {
            final JarFork fork = ((JarPlan) plan.rows()).fork(row);
            ForkJvm.checkStart(
                    fork.benchmark().java(fork.variant()), fork.benchmark().jvmArgs(fork.variant()));
        }
        final List<PreparedVariant> variants = new ArrayList<>();
        for (final JarCatalog catalog : catalogs) {
            final PlannedVariant definition = catalog.variant().definition();
            variants.add(new PreparedVariant(
                    definition,
                    definition.build() + ", JMH " + catalog.jmhVersion()
                            + (catalog.hasCompilerBlackholes() ? "" : " without compiler blackholes"),
                    codeHash(catalog.variant()),
                    List.of()));
        }
        return variants;
    }

    private String codeHash(final JarVariant variant) {
        final boolean isPlaceholder = isRevision(variant.definition())
                && context.isDryRun()
                && variant.code().equals(entries);
        return isPlaceholder ? variant.commit() : CodeHash.of(List.of(variant.classPath()));
    }

    @Override
    public Experiment repeatable(final Plan plan) {
        final Map<String, String> builds = new HashMap<>();
        for (final JarCatalog catalog : catalogs) {
            final JarVariant variant = catalog.variant();
            if (isCode(variant.definition()) || isRevision(variant.definition())) {
                builds.put(
                        variant.name(),
                        variant.commit().isEmpty()
                                ? ClassPath.parse(variant.definition().build())
                                        .toAbsolute()
                                        .toString()
                                : variant.commit());
            }
        }
        return plan.experiment()
                .mapVariants(variant -> variant.withBuild(builds.getOrDefault(variant.name(), variant.build())));
    }

    @Override
    public Testbed open(final Plan plan) {
        final JarPlan rows = (JarPlan) plan.rows();
        return new Testbed() {
            @Override
            public RunMetadata collectMetadata(final ProgressListener progress, final GracefulShutdown shutdown) {
                return new RunMetadata(
                        experiment.label(),
                        Instant.now(),
                        "",
                        JarRows.TOPOLOGY,
                        "none",
                        context.settings().commandLine(),
                        BuildInfo.read(context.settings().home()),
                        HostManifest.read(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        catalogs.stream().map(JarSource.this::entry).toList(),
                        plan.checks());
            }

            @Override
            public Map<String, JarLauncher> launchers(final RunFolder folder, final ProgressListener progress) {
                final JarLauncher launcher = new JarLauncher(rows, workspace, folder);
                return experiment.variants().stream()
                        .collect(Collectors.toMap(PlannedVariant::name, variant -> launcher));
            }

            @Override
            public ForkProfiler profiler(final RunFolder folder) {
                return new JarProfiler(rows, new JarLauncher(rows, workspace, folder), workspace);
            }
        };
    }

    private Variant entry(final JarCatalog catalog) {
        final JarVariant variant = catalog.variant();
        try {
            final BuildInfo build = new BuildInfo(
                    "",
                    variant.commit(),
                    "",
                    Files.isRegularFile(variant.code().get(0))
                            ? BuildInfo.sha256(variant.code().get(0))
                            : "",
                    Map.of("jmh", catalog.jmhVersion()));
            return VariantEntries.of(variant.definition(), codeHash(variant), build, List.of());
        } catch (final IOException e) {
            throw unchecked(e);
        }
    }

    @Override
    public void close() {
        try {
            workspace.close();
        } catch (final IOException e) {
            throw unchecked(e);
        }
    }

    private static UncheckedIOException unchecked(final IOException e) {
        return new UncheckedIOException(String.valueOf(e.getMessage()), e);
    }
}
