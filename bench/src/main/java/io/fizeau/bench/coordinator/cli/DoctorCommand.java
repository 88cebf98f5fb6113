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
        footer = {"", "Exit status: 0, also with warnings; 1 if a check is BAD or an self-test FAILED; 2 for bad input."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class DoctorCommand implements Callable<Integer> {
    private final LaunchSettings settings;
    private final PrintStream out;

    @Mixin
    private HostsOption hosts = new HostsOption();

    @Option(
            names = "--self-test",
            description = "validate the harness with experiments whose result is known; needs about twelve minutes on"
                    + " an idle machine")
    private boolean isSelfTest;

    @Mixin
    private SelfTestOptions selfTest;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    DoctorCommand(final LaunchSettings settings) {
        this.settings = settings;
        this.out = settings.terminal().out();
        this.selfTest = new SelfTestOptions(settings);
    }

    @Override
    public Integer call() {
        OptionRules.require(spec, isSelfTest, "--self-test", "--only", "--cases", "--format", "--out", "--wait");
        return hosts.runOnEachHost(settings).orElseGet(isSelfTest ? selfTest::run : this::examine);
    }

    private int examine() {
        out.println("Examining this machine, about five seconds ...");
        final List<DiagnosticFinding> findings = Diagnostics.ofThisHost().findings();
        for (final DiagnosticFinding finding : findings) {
            out.printf(Locale.ROOT, "%-4s  %-20s %s%n", finding.level(), finding.subject(), finding.text());
            if (!finding.advice().isEmpty()) {
                out.printf(Locale.ROOT, "%-4s  %-20s -> %s%n", "", "", finding.advice());
            }
        }
        final long bad = count(findings, DiagnosticLevel.BAD);
        final long warnings = count(findings, DiagnosticLevel.WARN);
        out.println(
                bad > 0
                        ? "Not suitable for measurements: " + bad + " BAD, " + warnings + " WARN."
                        : warnings > 0
                                ? "Suitable for measurements, with " + NumberFormats.pluralize(warnings, "warning")
                                        + "."
                                : "Suitable for measurements.");
        return bad > 0 ? ExitStatus.FAILED : ExitStatus.OK;
    }

    private static long count(final List<DiagnosticFinding> findings, final DiagnosticLevel level) {
        return findings.stream().filter(finding -> finding.level() == level).count();
    }
}
