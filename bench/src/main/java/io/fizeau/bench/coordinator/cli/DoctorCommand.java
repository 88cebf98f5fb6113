package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.doctor.DiagnosticFinding;
import io.fizeau.bench.coordinator.doctor.DiagnosticLevel;
import io.fizeau.bench.coordinator.doctor.Diagnostics;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.cli.OptionRules;
import io.fizeau.results.document.NumberFormats;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
    private final LaunchSettings settings;
    private final PrintStream out;

    @Mixin
    private HostsOption hostsOption = new HostsOption();

    @Option(
            names = "--self-test",
            description = "validate the harness with experiments whose result is known; needs about seven minutes on"
                    + " an idle machine")
    private boolean isSelfTest;

    @Mixin
    private SelfTestOptions selfTestOptions;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    DoctorCommand(final LaunchSettings settings) {
        this.settings = settings;
        this.out = settings.terminal().out();
        this.selfTestOptions = new SelfTestOptions(settings);
    }

    @Override
    public Integer call() {
        OptionRules.rejectUnless(spec, isSelfTest, "--self-test", "--only", "--format", "--out", "--wait");
        return hostsOption.runOnEachHost(settings).orElseGet(isSelfTest ? selfTestOptions::run : this::runDiagnostics);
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
}
