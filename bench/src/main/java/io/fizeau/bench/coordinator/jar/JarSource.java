package io.fizeau.bench.coordinator.jar;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AFFECTED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BUILD_COMMAND;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.RowCatalog;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.ForkJvm;
import io.fizeau.bench.coordinator.runfolder.GitState;
import io.fizeau.bench.coordinator.runfolder.PartFolder;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.coordinator.runfolder.VariantEntries;
import io.fizeau.bench.coordinator.source.BenchmarkSource;
import io.fizeau.bench.coordinator.source.ForkProfiler;
import io.fizeau.bench.coordinator.source.MavenArtifacts;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.Revision;
import io.fizeau.bench.coordinator.source.RevisionTree;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Variant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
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
    private final Map<List<Path>, ClassPathContent> contents = new HashMap<>();

    /** The commit of each revision, by the name of its variant. */
    private final Map<String, String> commits = new HashMap<>();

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
        AFFECTED.rejectIf(
                experiment.get(AFFECTED)
                        && experiment.variants().stream()
                                        .map(PlannedVariant::build)
                                        .distinct()
                                        .count()
                                == 1,
                "needs two builds to compare");
        try {
            this.workspace = new AgentWorkspace();
        } catch (final IOException e) {
            throw unchecked(e);
        }
    }

    private List<PlannedVariant> variants(final Experiment requested) {
        final List<String> baselines = requested.get(AGAINST);
        if (baselines.isEmpty()
                && requested.declaredVariants().isEmpty()
                && !requested.get(AFFECTED)
                && !requested.get(ExperimentKeys.FAIL_ON_REGRESSION)) {
            return List.of(PlannedVariant.named("jar").withBuild(jar.toString()));
        }
        if (baselines.size() != 1 && requested.declaredVariants().size() < 2) {
            throw new ExperimentException(
                    AGAINST.name(),
                    "a comparison of jars needs either one --against (another jar, a git revision, GROUP:ARTIFACT:VERSION or self), or an"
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
        return (planned, policy, host) -> new JarPlan(catalogs, Optional.empty(), planned, policy, context.dispatch());
    }

    /** A dry run uses the given jar in place of a revision that is not built, unless its selection needs the revision. */
    private JarVariant locate(final PlannedVariant variant) throws IOException {
        final String build = variant.build();
        if (isCode(variant)) {
            return new JarVariant(variant, entries(ClassPath.parse(build)), List.of(), Optional.empty());
        }
        if (!isRevision(variant)) {
            final List<Path> libraries = MavenArtifacts.resolve(build, List.of(), context.settings());
            return new JarVariant(
                    variant, entries, ShadedLibraries.like(entries, libraries, workspace), Optional.empty());
        }
        final Revision revision = Revision.ofJar(build, jar, experiment.get(BUILD_COMMAND), context.revisionCache());
        commits.put(variant.name(), revision.commit());
        if (!revision.isBuilt() && context.isDryRun() && !experiment.get(AFFECTED)) {
            return new JarVariant(variant, entries, List.of(), Optional.empty());
        }
        final Supplier<List<Path>> builder =
                () -> revision.buildClassPath(context.settings().terminal());
        // The build would disturb another measurement.
        final List<Path> code = revision.isBuilt() ? builder.get() : context.withLock(builder);
        final RevisionTree tree = revision.tree();
        Files.createDirectories(tree.workingDirectory()); // the current directory may be untracked
        return new JarVariant(variant, code, List.of(), Optional.of(tree));
    }

    /** Each node of a Slurm job selects among its own benchmarks. */
    @Override
    public Plan select(final Plan plan) {
        catalogs.forEach(catalog -> warnOfStaleBuild(catalog.variant()));
        final Selection selection;
        if (plan.rows().hasComparison() && cannotDiffer(plan)) {
            selection = new Selection(
                    Map.of(),
                    "the sides have identical code and settings; build again if you expected a change, or measure them with --rounds "
                            + Verdict.MIN_ROUNDS + (experiment.get(AFFECTED) ? " and without --affected" : ""));
        } else if (experiment.get(AFFECTED) && !experiment.has(SLURM)) {
            selection = context.withLock(() -> selectAffected((JarPlan) plan.rows()));
        } else {
            return plan;
        }
        return new Plan(
                plan.experiment(),
                plan.host(),
                plan.policy(),
                new JarPlan(catalogs, Optional.of(selection), experiment, plan.policy(), context.dispatch()),
                plan.checks());
    }

    /** Fizeau builds only the baseline. A change of comments has the same symptom, so this is no error. */
    private void warnOfStaleBuild(final JarVariant variant) {
        if (variant.tree().isPresent() && content(variant.classPath()).classes.equals(content(entries).classes)) {
            variant.tree().get().changedFiles().stream()
                    .filter(content(entries)::hasClassOf)
                    .findFirst()
                    .ifPresent(source -> context.out()
                            .println("Warning: " + source
                                    + " differs from the baseline, but no class does. Did you build " + jar
                                    + " again?"));
        }
    }

    /** A user who names one build twice, or sets the rounds or a precision, wants the scores. */
    private boolean cannotDiffer(final Plan plan) {
        final List<JarVariant> variants =
                catalogs.stream().map(JarCatalog::variant).toList();
        final boolean wantsScores =
                variants.stream().map(JarVariant::classPath).distinct().count() < variants.size()
                        || plan.policy().timeLimit().isEmpty()
                        || experiment.has(PRECISION);
        return (!wantsScores || experiment.get(AFFECTED))
                && variants.stream().map(JarVariant::jvmSettings).distinct().count() == 1
                && catalogs.stream().map(this::codeHash).distinct().count() == 1;
    }

    private Selection selectAffected(final JarPlan plan) {
        final List<JarVariant> variants =
                catalogs.stream().map(JarCatalog::variant).toList();
        final CodeDifference difference = new CodeDifference(
                variants,
                variants.stream().map(variant -> content(variant.classPath())).toList());
        try {
            return new ImpactAnalysis(
                            plan,
                            difference,
                            workspace,
                            context.settings().terminal().onStandardError())
                    .select();
        } catch (final IOException e) {
            throw unchecked(e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    private ClassPathContent content(final List<Path> classPath) {
        return contents.computeIfAbsent(classPath, any -> {
            try {
                return new ClassPathContent(classPath);
            } catch (final IOException e) {
                throw unchecked(e);
            }
        });
    }

    @Override
    public List<PreparedVariant> prepare(final Plan plan) {
        for (final PlannedRow row : plan.schedule().rows()) {
            final JarFork fork = ((JarPlan) plan.rows()).fork(row);
            ForkJvm.checkStart(
                    fork.benchmark().java(fork.variant()),
                    fork.jvmOptions(),
                    fork.variant().workingDirectory());
        }
        final List<PreparedVariant> variants = new ArrayList<>();
        for (final JarCatalog catalog : catalogs) {
            final PlannedVariant definition = catalog.variant().definition();
            variants.add(new PreparedVariant(
                    definition,
                    definition.build() + ", JMH " + catalog.jmhVersion()
                            + (catalog.hasCompilerBlackholes() ? "" : " without compiler blackholes"),
                    codeHash(catalog),
                    List.of()));
        }
        return variants;
    }

    /**
     * Returns a hash that two variants share only if their forks can reach the same files. A revision has its own tree, unless
     * that equals the working tree; its resources may then still differ, in a timestamp.
     */
    private String codeHash(final JarCatalog catalog) {
        final JarVariant variant = catalog.variant();
        final List<Object> identity = new ArrayList<>();
        identity.add(catalog.benchmarks().stream()
                .map(benchmark -> benchmark.entry().toLine() + benchmark.params())
                .sorted()
                .toList());
        final ClassPathContent content = content(variant.classPath());
        if (!commits.containsKey(variant.name())) {
            identity.add(content.fingerprint());
            if (!variant.classPath().equals(entries)
                    && catalog.benchmarks().stream()
                            .anyMatch(benchmark -> content.mayReadOtherFiles(benchmark.name()))) {
                identity.add(variant.definition().build());
            }
        } else if (variant.tree()
                        .filter(tree -> tree.equalsWorkingTree(
                                context.dispatch().part().map(PartFolder::run).orElse(context.outputDirectory())))
                        .isPresent()
                && content.classes.equals(content(entries).classes)) {
            identity.add(content(entries).fingerprint());
        } else {
            identity.add(commits.get(variant.name()));
        }
        return sha256(identity);
    }

    private static String sha256(final Object value) {
        return HexFormat.of()
                .formatHex(BuildInfo.sha256().digest(value.toString().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public Experiment repeatable(final Plan plan) {
        final Map<String, String> builds = new HashMap<>();
        for (final JarCatalog catalog : catalogs) {
            final JarVariant variant = catalog.variant();
            if (isCode(variant.definition()) || isRevision(variant.definition())) {
                builds.put(
                        variant.name(),
                        commits.getOrDefault(
                                variant.name(),
                                ClassPath.parse(variant.definition().build())
                                        .toAbsolute()
                                        .toString()));
            }
        }
        return (plan.rows().hasComparison()
                        ? plan.experiment()
                        : plan.experiment().withVariants(List.of()))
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
                        GitState.around(entries.getFirst()),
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
            return VariantEntries.of(variant.definition(), codeHash(catalog), build, List.of());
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
