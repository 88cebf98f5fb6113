package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.doctor.DiagnosticFinding;
import io.fizeau.bench.coordinator.doctor.DiagnosticLevel;
import io.fizeau.bench.coordinator.doctor.Diagnostics;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.NumberFormats;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks the machine. */
@Command(
        name = "doctor",
        description = "Checks whether this machine, or each of several hosts, is suitable for measurements.",
        footer = {"", "Exit status: 0, even with warnings; 1 if a check is BAD; 2 for bad input."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class DoctorCommand implements Callable<Integer> {
    private static final List<ExperimentKey<?>> HOST_KEYS = List.of(ExperimentKeys.HOSTS, ExperimentKeys.VIA);

    private final LaunchSettings settings;
    private final PrintStream out;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** The address of this host on the measured network, whose NIC decides which isolated CPUs are recommended. */
    @Option(names = "--address", hidden = true)
    private @Nullable InetAddress address;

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
        final Experiment hosts = KeyOptions.read(spec, HOST_KEYS, Experiment.ofSuites());
        ExperimentValidation.checkVia(hosts);
        if (hosts.isRemote()) {
            return MultiHostRun.runOnEach(hosts.get(ExperimentKeys.HOSTS), hosts.usesSrun(), settings);
        }
        return runDiagnostics();
    }

    private int runDiagnostics() {
        out.println("Examining this machine, about five seconds ...");
        final List<DiagnosticFinding> findings = Diagnostics.ofThisHost().findings(nic());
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

    private String nic() {
        if (address == null) {
            return "";
        }
        try {
            final NetworkInterface nic = NetworkInterface.getByInetAddress(address);
            if (nic == null) {
                throw TransportException.badRequest(address.getHostAddress() + " is not an address of this host");
            }
            return nic.getName();
        } catch (final SocketException e) {
            throw TransportException.badRequest("cannot list the network interfaces: " + e.getMessage(), e);
        }
    }

    private static long count(final List<DiagnosticFinding> findings, final DiagnosticLevel level) {
        return findings.stream().filter(finding -> finding.level() == level).count();
    }
}
