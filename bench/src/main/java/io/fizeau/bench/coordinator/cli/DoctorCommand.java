package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.doctor.DiagnosticFinding;
import io.fizeau.bench.coordinator.doctor.DiagnosticLevel;
import io.fizeau.bench.coordinator.doctor.Diagnostics;
import io.fizeau.bench.coordinator.doctor.SelfTestProvider;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.cli.OptionRules;
import io.fizeau.results.document.NumberFormats;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks the machine, or with {@code --self-test} the harness. */
@Command(
        name = "doctor",
        description = "Checks whether this machine, or each of several hosts, is suitable for measurements.",
        footer = {
            "",
            "Exit status: 0, even with warnings; 1 if a check is BAD or a self-test FAILED; 2 for bad input;",
            "3 if the host was too noisy for a self-test."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class DoctorCommand implements Callable<Integer> {
    private static final List<ExperimentKey<?>> HOST_KEYS = List.of(ExperimentKeys.HOSTS, ExperimentKeys.VIA);

    private final LaunchSettings settings;
    private final PrintStream out;

    @Option(
            names = "--self-test",
            description = "validate the harness with experiments whose result is known; needs about ten minutes on"
                    + " an idle machine")
    private boolean isSelfTest;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description =
                    "with --self-test: run only these experiments, as its table names them. idle-stalls and warm-up are not in the default set, and accept a transport, as in warm-up/http2")
    private List<String> selectedNames = new ArrayList<>();

    @Option(
            names = "--format",
            defaultValue = "text",
            paramLabel = "FORMAT",
            description = "with --self-test: the output format, text or json; default: ${DEFAULT-VALUE}")
    private SelfTestFormat format = SelfTestFormat.TEXT;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "with --self-test: the directory of the run folders; default: .fizeau/self-test")
    private @Nullable Path outputDirectory;

    @Option(names = "--wait", order = 1, description = ExperimentCommand.WAIT_DESCRIPTION)
    private boolean shouldWait;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private DoctorCommand(final LaunchSettings settings) {
        this.settings = settings;
        this.out = settings.terminal().out();
    }

    static CommandSpec create(final LaunchSettings settings) {
        final CommandSpec command = CommandSpec.forAnnotatedObject(new DoctorCommand(settings));
        KeyOptions.add(command, HOST_KEYS);
        return command;
    }

    @Override
    public Integer call() {
        OptionRules.rejectUnless(spec, isSelfTest, "--self-test", "--only", "--format", "--out", "--wait");
        final Experiment hosts = KeyOptions.read(spec, HOST_KEYS, Experiment.ofSuites());
        ExperimentValidation.checkVia(hosts);
        if (hosts.isRemote()) {
            return MultiHostRun.runOnEach(hosts.get(ExperimentKeys.HOSTS), hosts.usesSrun(), settings);
        }
        return isSelfTest ? runSelfTest() : runDiagnostics();
    }

    private int runSelfTest() {
        final SelfTestProvider provider = SelfTestProvider.installed()
                .orElseThrow(() ->
                        TransportException.badRequest("this build has no self-test: build it with bench/validation"));
        final boolean isJson = format == SelfTestFormat.JSON;
        // The progress must not mix with JSON on standard output.
        final RunContext context = new RunContext(
                isJson ? settings.printingTo(System.err) : settings,
                Objects.requireNonNullElse(
                        outputDirectory, settings.cacheDirectory().resolve("self-test")),
                false,
                shouldWait,
                DispatchSettings.NONE);
        return provider.run(selectedNames, context, out, isJson);
    }

    private int runDiagnostics() {
        out.println("Examining this machine, about five seconds ...");
        final List<DiagnosticFinding> findings = Diagnostics.ofThisHost().findings();
        for (final DiagnosticFinding finding : findings) {
            out.printf(Locale.ROOT, "%-7s  %-20s %s%n", finding.level(), finding.subject(), finding.text());
            if (!finding.advice().isEmpty()) {
                out.printf(Locale.ROOT, "%-7s  %-20s -> %s%n", "", "", finding.advice());
            }
        }
        final long badCount = count(findings, DiagnosticLevel.BAD);
        final long warningCount = count(findings, DiagnosticLevel.WARN);
        out.println(
                badCount > 0
                        ? "Not suitable for measurements: " + badCount + " BAD, " + warningCount + " WARN."
                        : warningCount > 0
                                ? "Suitable for measurements, with " + NumberFormats.pluralize(warningCount, "warning")
                                        + "."
                                : "Suitable for measurements.");
        return badCount > 0 ? ExitStatus.FAILED : ExitStatus.OK;
    }

    private static long count(final List<DiagnosticFinding> findings, final DiagnosticLevel level) {
        return findings.stream().filter(finding -> finding.level() == level).count();
    }

    private enum SelfTestFormat {
        TEXT,
        JSON
    }
}
