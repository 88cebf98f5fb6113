package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.YamlFile;
import io.fizeau.bench.coordinator.run.Pipeline;
import io.fizeau.bench.coordinator.runfolder.PartFolder;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.BundledFiles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The commands {@code run} and {@code sweep}: turns the arguments into an {@link Experiment}, and passes it to the {@link
 * Pipeline}. The fields are the options of one invocation; all others come from {@link ExperimentKeys}.
 */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
final class ExperimentCommand implements Callable<Integer> {

    private static final String PART = "--part";

    private final LaunchSettings settings;
    private final ExperimentKind kind;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "the parent directory of the run folder; default: results/runs in the current directory")
    private @Nullable Path outputDirectory;

    @Option(
            names = "--dry-run",
            description = "validate the experiment and print the plan and its estimated duration, without measuring")
    private boolean isDryRun;

    @Option(names = "--wait", description = "wait until no other measurement runs on this machine")
    private boolean shouldWait;

    // The hidden options are the DispatchSettings.
    @Option(names = "--control-socket", hidden = true)
    private @Nullable Path controlSocket;

    @Option(names = "--bundled-plugin", hidden = true)
    private List<String> bundledPlugins = new ArrayList<>();

    @Option(names = "--resolved-experiment", hidden = true)
    private @Nullable Path resolvedExperiment;

    @Option(names = "--heartbeat", hidden = true)
    private boolean expectsHeartbeat;

    @Option(names = "--probed", hidden = true)
    private boolean isPathProbed;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private ExperimentCommand(final LaunchSettings settings, final ExperimentKind kind) {
        this.settings = settings;
        this.kind = kind;
    }

    static CommandSpec run(final LaunchSettings settings) {
        return command(
                settings,
                ExperimentKind.SUITES,
                "Measures transports, servers, variants or JMH jars in interleaved rounds, and compares them with a baseline.",
                "",
                "Examples:",
                "  fizeau run --transports 'aeron-udp,aeron-udp?mtu=8192'",
                "  fizeau run --url http://127.0.0.1:8080/ --url http://127.0.0.1:8081/ -c 32",
                "  fizeau run target/benchmarks.jar --against main --fail-on-regression",
                "  fizeau run docs/examples/g1-or-zgc.yaml --dry-run");
    }

    static CommandSpec sweep(final LaunchSettings settings) {
        return command(
                settings,
                ExperimentKind.SWEEP,
                "Finds the highest rate that each transport, server or variant sustains within a latency limit.",
                "",
                "With --rates, it also decides which of them to choose at that rate. It then exits with 1 if all fail, and with 3 if"
                        + " none is shown to meet the requirements. Otherwise it exits with 1 if one of them sustains no rate, and with 3 if it has no valid one.");
    }

    private static CommandSpec command(
            final LaunchSettings settings,
            final ExperimentKind kind,
            final String description,
            final String... footer) {
        final CommandSpec command = CommandSpec.forAnnotatedObject(new ExperimentCommand(settings, kind));
        command.name(kind.command()).usageMessage().description(description).footer(footer);
        if (kind != ExperimentKind.SWEEP) {
            command.addOption(OptionSpec.builder(PART)
                    .paramLabel("I/N")
                    .type(String.class)
                    .description(
                            "measure every N-th benchmark of JAR, from number I (0 to N - 1), as one job of a CI matrix;"
                                    + " --out is then the run folder, in which 'fizeau show' merges the parts")
                    .build());
        }
        KeyOptions.add(command, ExperimentKeys.ofCommand(kind));
        return command.addPositional(positionalParameter(kind != ExperimentKind.SWEEP));
    }

    private static PositionalParamSpec positionalParameter(final boolean takesJar) {
        final String jar =
                "JAR: a JMH jar, or a class path such as classes:lib/*:@FILE, to measure instead of Fizeau's suites; ";
        return PositionalParamSpec.builder()
                .paramLabel((takesJar ? "[JAR] " : "") + "[FILE] [-- JMH]")
                .hideParamSyntax(true)
                .index("0..*")
                .arity("0..1")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .description((takesJar ? jar : "")
                        + "FILE: an experiment file in YAML, whose keys are these options in camel case, plus 'variants' and 'perSuite';"
                        + " arguments after '--' are passed to JMH, such as -r 2s -p connections=4")
                .build();
    }

    @Override
    public Integer call() {
        final List<String> arguments = spec.commandLine().getParseResult().expandedArgs();
        final List<String> positionalArguments =
                spec.positionalParameters().get(0).originalStringValues();
        final int jmhCount = arguments.contains("--") ? arguments.size() - arguments.indexOf("--") - 1 : 0;
        final List<String> files = positionalArguments.subList(0, positionalArguments.size() - jmhCount);
        final List<String> jmh = positionalArguments.subList(files.size(), positionalArguments.size());

        if (files.stream().anyMatch(name -> name.contains("://"))) {
            throw TransportException.badRequest("put --url before each URL");
        }
        final Experiment blank =
                blankExperiment(files.stream().filter(ExperimentCommand::isCode).toList());
        final Optional<YamlFile> file =
                yamlFile(files.stream().filter(name -> !isCode(name)).toList());
        final List<ExperimentKey<?>> keys = ExperimentKeys.ofCommand(kind);
        final Set<String> givenKeys = KeyOptions.givenKeys(spec, keys);
        final Experiment options = KeyOptions.read(spec, keys, blank).withJmh(jmh);
        final Experiment experiment = file.map(
                        yaml -> ExperimentYaml.read(yaml, blank, givenKeys).overriddenBy(options))
                .orElse(options);

        final Optional<PartFolder> part = part(experiment);
        final RunContext context = new RunContext(
                settings,
                part.map(PartFolder::directory)
                        .orElse(Objects.requireNonNullElse(outputDirectory, settings.runsDirectory())),
                isDryRun,
                shouldWait,
                dispatch(part));
        try {
            return new Pipeline(context, new PlanPrinter(context)).run(experiment);
        } catch (final ExperimentException e) {
            throw TransportException.badRequest(
                    file.map(yaml -> yaml.locate(e.key())).orElse("") + e.getMessage(), e);
        }
    }

    private static boolean isCode(final String name) {
        return ClassPath.parse(name).namesCode()
                || Files.isDirectory(Path.of(name))
                || (!Files.exists(Path.of(name)) && (name.startsWith("@") || name.contains(File.pathSeparator)));
    }

    private Experiment blankExperiment(final List<String> jars) {
        if (jars.isEmpty()) {
            return kind == ExperimentKind.SWEEP ? Experiment.ofSweep() : Experiment.ofSuites();
        }
        if (kind == ExperimentKind.SWEEP) {
            throw TransportException.badRequest("'fizeau sweep' takes no jar: use 'fizeau run " + jars.get(0) + "'");
        }
        if (jars.size() > 1) {
            throw TransportException.badRequest(
                    "give one jar or class path, not " + String.join(" and ", jars) + "; --against names the baseline");
        }
        return Experiment.ofJar(ClassPath.parse(jars.get(0)));
    }

    private static Optional<YamlFile> yamlFile(final List<String> names) {
        if (names.size() > 1) {
            throw TransportException.badRequest("unexpected argument '" + names.get(1)
                    + "': give one experiment file, separate values with commas, and put JMH's options after '--'");
        }
        return names.stream().findFirst().map(name -> YamlFile.of(BundledFiles.locate(Path.of(name))));
    }

    private Optional<PartFolder> part(final Experiment experiment) {
        final String text = spec.commandLine().getParseResult().matchedOptionValue(PART, "");
        if (!spec.commandLine().getParseResult().hasMatchedOption(PART)) {
            return Optional.empty();
        }
        if (experiment.jar().isEmpty()) {
            throw TransportException.badRequest("--part has no effect without a JAR");
        }
        if (experiment.has(ExperimentKeys.SLURM)) {
            throw TransportException.badRequest("--part cannot be combined with --slurm, which makes its own parts");
        }
        final Matcher numbers = Pattern.compile("(\\d{1,9})/(\\d{1,9})").matcher(text);
        if (!numbers.matches() || Integer.parseInt(numbers.group(1)) >= Integer.parseInt(numbers.group(2))) {
            throw TransportException.badRequest("--part takes I/N, with I from 0 to N - 1");
        }
        if (outputDirectory == null) {
            throw TransportException.badRequest("--part needs --out, which names the run folder of all parts");
        }
        final PartFolder part =
                new PartFolder(outputDirectory, Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
        part.requireUnused();
        return Optional.of(part);
    }

    private DispatchSettings dispatch(final Optional<PartFolder> part) {
        return new DispatchSettings(
                Optional.ofNullable(controlSocket),
                Optional.ofNullable(resolvedExperiment),
                List.copyOf(bundledPlugins),
                expectsHeartbeat,
                isPathProbed,
                part);
    }
}
