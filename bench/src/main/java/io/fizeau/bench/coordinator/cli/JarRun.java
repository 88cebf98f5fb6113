package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.hosts.SlurmJob;
import io.fizeau.bench.coordinator.jar.AgentWorkspace;
import io.fizeau.bench.coordinator.jar.JarArguments;
import io.fizeau.bench.coordinator.jar.JarCatalog;
import io.fizeau.bench.coordinator.jar.JarLauncher;
import io.fizeau.bench.coordinator.jar.JarPlan;
import io.fizeau.bench.coordinator.jar.JarProfiler;
import io.fizeau.bench.coordinator.jar.JarVariant;
import io.fizeau.bench.coordinator.jar.MavenArtifacts;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.progress.ProgressListeners;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.VariantEntry;
import io.fizeau.bench.coordinator.runner.CodeHash;
import io.fizeau.bench.coordinator.runner.ProfileRunner;
import io.fizeau.bench.coordinator.runner.Revision;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.RunRecorder;
import io.fizeau.bench.engine.Engine;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.engine.SequentialStop;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RunChecks;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The command {@code run} for the benchmarks of a JMH jar. Not thread-safe. */
final class JarRun {
    /** The keys of the options that apply to a jar. */
    static final Set<String> KEYS = Set.of(
            "against",
            "baseline",
            "buildCommand",
            "failOnRegression",
            "flamegraph",
            "java",
            "jvmArgs",
            "label",
            "metric",
            "noSlices",
            "precision",
            "redact",
            "rounds",
            "sbatch",
            "seed",
            "slurm",
            "strict",
            "threshold",
            "timeLimit");

    private final LaunchSettings settings;
    private final ExperimentOptions options;
    private final Path jar;
    private final JarArguments arguments;
    private final String buildCommand;

    /**
     * How the variants are compared.
     *
     * @param baseline a variant's name; empty for the first.
     * @param sequentialStop empty to run exactly the given rounds.
     * @param isProfiled whether extra forks record flame graphs.
     */
    record ComparisonMethod(
            String baseline,
            int rounds,
            boolean isSliced,
            Optional<SequentialStop> sequentialStop,
            RunChecks checks,
            boolean isProfiled) {}

    JarRun(
            final LaunchSettings settings,
            final ExperimentOptions options,
            final Path jar,
            final List<String> jmh,
            final String buildCommand) {
        JarCatalog.requireJmhJar(jar);
        this.settings = settings;
        this.options = options;
        this.jar = jar;
        this.arguments = ExperimentException.attributeTo(ExperimentFile.JMH, () -> JarArguments.parse(jmh));
        this.buildCommand = buildCommand;
    }

    /** Returns the variants of {@code --against} or of the experiment file, with the shared settings and their executables. */
    List<PlannedVariant> variants(final List<PlannedVariant> declared) {
        if (declared.isEmpty() ? options.baselines.size() != 1 : declared.size() < 2 || !options.baselines.isEmpty()) {
            throw new ExperimentException(
                    "against",
                    "a jar needs either one --against (another jar, a git revision, GROUP:ARTIFACT:VERSION or self), or an"
                            + " experiment file with at least two variants");
        }
        final List<String> jvmArgs = new ArrayList<>(options.jvmArgs);
        jvmArgs.addAll(arguments.jvmArgs());
        final PlannedVariant shared = new PlannedVariant(
                "",
                "",
                "",
                List.of(),
                options.java,
                ExperimentException.attributeTo("jvmArgs", () -> JvmOptions.parse(jvmArgs)));
        final List<PlannedVariant> variants = new ArrayList<>();
        for (final PlannedVariant variant : declared.isEmpty() ? againstVariants() : declared) {
            if (!variant.transport().isEmpty() || !variant.plugins().isEmpty()) {
                throw new ExperimentException(
                        variant.key("transport"), "a variant of a jar has only 'build', 'java' and 'jvmArgs'");
            }
            final PlannedVariant merged = variant.withDefaults(shared);
            variants.add(new PlannedVariant(
                    merged.name(),
                    "",
                    merged.build().isEmpty() ? jar.toString() : merged.build(),
                    List.of(),
                    ExperimentException.attributeTo(variant.key("java"), () -> JdkLocator.executable(merged.java())),
                    merged.jvmArgs()));
        }
        if (!buildCommand.isEmpty() && variants.stream().noneMatch(variant -> isRevision(variant.build()))) {
            throw new ExperimentException(
                    "buildCommand", "--build-command has no effect without a git revision as the baseline");
        }
        return variants;
    }

    private List<PlannedVariant> againstVariants() {
        final String baseline = options.baselines.get(0);
        return List.of(
                new PlannedVariant("base", "", baseline.equals("self") ? "" : baseline, List.of(), "", List.of()),
                PlannedVariant.named("candidate"));
    }

    private static boolean isRevision(final String build) {
        return !build.endsWith(".jar") && !MavenArtifacts.isCoordinates(build);
    }

    /**
     * Prints the plan, and measures it unless this is a dry run. Returns the exit status.
     *
     * @param experiment the experiment's options, without its variants.
     */
    int run(final List<PlannedVariant> variants, final ComparisonMethod method, final Map<String, Object> experiment) {
        if (!method.baseline().isEmpty()
                && variants.stream().noneMatch(variant -> variant.name().equals(method.baseline()))) {
            throw new ExperimentException(
                    "baseline", "--baseline " + method.baseline() + " is not the name of a variant");
        }
        if (method.isProfiled() && !arguments.options().getProfilers().isEmpty()) {
            throw new ExperimentException(
                    "flamegraph", "--flamegraph cannot be combined with JMH's -prof: use one profiler in each run");
        }
        RunFolder.checkWritable(outputDirectory());
        try (AgentWorkspace workspace = new AgentWorkspace()) {
            final List<JarCatalog> catalogs = new ArrayList<>();
            for (final PlannedVariant variant : variants) {
                catalogs.add(JarCatalog.read(resolve(variant, workspace), workspace));
            }
            final JarPlan plan = new JarPlan(
                    catalogs, arguments, method.rounds(), Objects.requireNonNull(options.seed), method.isSliced());
            if (method.checks().failOnRegression()) {
                plan.requireAllCompared();
            }
            final List<VariantEntry> entries = new ArrayList<>();
            for (final JarCatalog catalog : catalogs) {
                entries.add(entry(catalog));
            }
            if (options.part != null) {
                plan.retainPart(options.part.get(0), options.part.get(1));
            }
            printPlan(plan, entries, method);
            if (options.slurmParts != null) {
                return submit(plan, options.slurmParts, experiment, catalogs);
            }
            if (options.isDryRun) {
                plan.describeBenchmarks()
                        .forEach(line -> settings.terminal().out().println("  " + line));
                return ExitStatus.OK;
            }
            return options.lockOption.withLock(
                    settings.terminal(), () -> measure(plan, entries, method, yaml(experiment, catalogs), workspace));
        } catch (final IOException e) {
            throw new UncheckedIOException(String.valueOf(e.getMessage()), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Submits a job whose parts each measure a share of the benchmarks, or prints its script in a dry run. */
    private int submit(
            final JarPlan plan,
            final int parts,
            final Map<String, Object> experiment,
            final List<JarCatalog> catalogs) {
        final int benchmarkCount = plan.schedule().scenarios().size();
        if (parts > benchmarkCount) {
            throw new ExperimentException(
                    "slurm", "--slurm " + parts + " exceeds the number of benchmarks, which is " + benchmarkCount);
        }
        final PrintStream out = settings.terminal().out();
        out.println("Slurm: " + NumberFormats.pluralize(parts, "node") + ", about "
                + NumberFormats.estimate(plan.schedule().estimatedDuration().dividedBy(parts)) + " each");
        final SlurmJob job = options.slurmJob("run", Optional.of(jar.toAbsolutePath()), settings);
        if (options.isDryRun) {
            final List<String> lines = plan.describeBenchmarks();
            for (int i = 0; i < lines.size(); i++) {
                out.println("  part " + i % parts + ": " + lines.get(i));
            }
            out.print(job.script());
        } else {
            final Map<String, Object> partExperiment = new LinkedHashMap<>(experiment);
            partExperiment.keySet().removeAll(MeasuringCommand.DISPATCH_KEYS);
            job.submit(
                    PreparedRun.redaction(options, options.serverLocation(), "").redactText(yaml(experiment, catalogs)),
                    yaml(partExperiment, catalogs),
                    out);
        }
        return ExitStatus.OK;
    }

    /** Finds or builds a variant's jar, or downloads its libraries. A dry run uses the given jar for a revision that is not built. */
    private JarVariant resolve(final PlannedVariant variant, final AgentWorkspace workspace)
            throws IOException, InterruptedException {
        final String build = variant.build();
        if (MavenArtifacts.isCoordinates(build)) {
            settings.terminal().out().println("Resolving " + build + " with Maven");
            return new JarVariant(
                    variant, jar, MavenArtifacts.resolve(build, List.of(), settings.home(), workspace), "");
        }
        if (!isRevision(build)) {
            return new JarVariant(variant, Path.of(build), List.of(), "");
        }
        final Revision revision = Revision.ofJar(
                build, jar, buildCommand, settings.cacheDirectory().resolve("against"));
        final Path builtJar;
        if (revision.isBuilt()) {
            builtJar = revision.buildJar(settings.terminal());
        } else if (options.isDryRun) {
            builtJar = jar;
        } else {
            // The build would disturb another measurement.
            builtJar = options.lockOption.withLock(settings.terminal(), () -> revision.buildJar(settings.terminal()));
        }
        return new JarVariant(variant, builtJar, List.of(), revision.commit());
    }

    private VariantEntry entry(final JarCatalog catalog) throws IOException {
        final JarVariant variant = catalog.variant();
        final PlannedVariant definition = variant.definition();
        final boolean isPlaceholder =
                isRevision(definition.build()) && variant.jar().equals(jar);
        return new VariantEntry(
                variant.name(),
                "",
                definition.build(),
                List.of(),
                definition.java(),
                definition.jvmArgs(),
                isPlaceholder ? variant.commit() : CodeHash.of(List.of(variant.classPath())),
                new BuildInfo(
                        "", variant.commit(), "", BuildInfo.sha256(variant.jar()), Map.of("jmh", catalog.jmhVersion())),
                Map.of(),
                Map.of(),
                List.of());
    }

    private void printPlan(final JarPlan plan, final List<VariantEntry> variants, final ComparisonMethod method) {
        final PrintStream out = settings.terminal().out();
        final Schedule schedule = plan.schedule();
        out.println(NumberFormats.pluralize(schedule.scenarios().size(), "benchmark") + ", "
                + NumberFormats.pluralize(schedule.rounds(), "round") + ", about "
                + NumberFormats.estimate(schedule.estimatedDuration())
                + method.sequentialStop()
                        .map(stop -> "; more rounds for inconclusive results, for at most "
                                + NumberFormats.estimate(stop.timeLimit()))
                        .orElse("")
                + "; seed " + schedule.seed());
        if (method.isProfiled()) {
            out.println("Options: " + ProfileRunner.describe(schedule, NumberFormats::estimate));
        }
        final Set<List<Object>> contents = new HashSet<>();
        for (final VariantEntry variant : variants) {
            out.println("Variant " + variant.name() + ": "
                    + Document.joinNonEmpty(
                            ", ",
                            variant.against(),
                            "JMH " + variant.build().dependencies().get("jmh"),
                            variant.java(),
                            variant.jvmArgs().stream().map(JvmOptions::quote).collect(Collectors.joining(" "))));
            contents.add(List.of(variant.codeHash(), variant.java(), variant.jvmArgs()));
        }
        if (contents.size() < variants.size()) {
            out.println(
                    "Note: variants with identical code and settings are an A/A test, in which every difference is noise.");
        }
        LabeledText.byReason("Not measured", plan.omissions().entrySet().stream())
                .forEach(line -> out.println(line.label() + ": " + line.text()));
    }

    private int measure(
            final JarPlan plan,
            final List<VariantEntry> variants,
            final ComparisonMethod method,
            final String yaml,
            final AgentWorkspace workspace) {
        final Schedule schedule = plan.schedule();
        final RunMetadata metadata = new RunMetadata(
                options.label,
                Instant.now(),
                "",
                JarRows.TOPOLOGY,
                "none",
                settings.commandLine(),
                BuildInfo.read(settings.home()),
                HostManifest.read(),
                List.of(),
                List.of(),
                variants,
                method.checks());
        final RunFolder folder = RunFolder.create(
                outputDirectory(),
                metadata.startedAt(),
                options.label,
                PreparedRun.redaction(options, options.serverLocation(), ""));
        folder.writeExperiment(yaml);
        final JarLauncher launcher = new JarLauncher(plan, workspace, folder);
        final Map<String, JarLauncher> launchers = new HashMap<>();
        variants.forEach(variant -> launchers.put(variant.name(), launcher));
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            final RunOutcome outcome;
            try (ProgressListener progress = ProgressListeners.create(settings.terminal(), schedule)) {
                final RunRecorder recorder =
                        new RunRecorder(folder, schedule, method.baseline(), plan.omissions(), metadata);
                plan.uncompared().forEach(recorder::addUncompared);
                final Set<PlannedRow> measuredRows = new HashSet<>();
                final RunOutcome measured = new Engine(schedule, launchers, recorder, progress, shutdown::isRequested)
                        .run(method.sequentialStop(), (row, result) -> measuredRows.add(row));
                outcome = method.isProfiled() && measured.isComplete()
                        ? new ProfileRunner(schedule, new JarProfiler(plan, launcher, workspace))
                                .run(measuredRows, measured, folder, progress, shutdown)
                        : measured;
            }
            return PreparedRun.reportResults(settings.terminal().out(), folder.path(), outcome);
        }
    }

    private String yaml(final Map<String, Object> experiment, final List<JarCatalog> catalogs) {
        final Map<String, Object> variants = new LinkedHashMap<>();
        for (final JarCatalog catalog : catalogs) {
            final JarVariant variant = catalog.variant();
            final Map<String, Object> keys = new LinkedHashMap<>();
            final String build = variant.libraries().isEmpty()
                    ? variant.jar().toAbsolutePath().toString()
                    : variant.definition().build();
            keys.put("build", variant.commit().isEmpty() ? build : variant.commit());
            keys.put("java", variant.definition().java());
            keys.put(
                    "jvmArgs",
                    variant.definition().jvmArgs().stream()
                            .map(JvmOptions::quote)
                            .toList());
            variants.put(variant.name(), keys);
        }
        final Map<String, Object> document = new LinkedHashMap<>(experiment);
        document.keySet().removeAll(Set.of("against", "java", "jvmArgs"));
        document.put(ExperimentFile.VARIANTS, variants);
        return "# Repeat this run with: fizeau run " + jar.toAbsolutePath() + ' ' + RunFolder.EXPERIMENT_FILE + '\n'
                + ExperimentFile.write(document);
    }

    private Path outputDirectory() {
        return Objects.requireNonNullElse(options.outputDirectory, settings.runsDirectory());
    }
}
