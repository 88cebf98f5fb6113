package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.doctor.DiagnosticFinding;
import io.fizeau.bench.coordinator.doctor.DiagnosticLevel;
import io.fizeau.bench.coordinator.doctor.Diagnostics;
import io.fizeau.bench.coordinator.doctor.PathDiagnostics;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.hosts.HostsRequest;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.CommandErrors;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.NumberFormats;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks the machine. */
@Command(
        name = "doctor",
        description =
                "Checks whether this machine, or several hosts and the path between them, are suitable for measurements.",
        footer = {"", "Exit status: 0, even with warnings; 1 if a check is BAD; 2 for bad input."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class DoctorCommand implements Callable<Integer> {
    private static final List<ExperimentKey<?>> HOST_KEYS =
            List.of(ExperimentKeys.HOSTS, ExperimentKeys.VIA, ExperimentKeys.PORTS);

    private static final String ADDRESS_OPTION = "--address";

    private final LaunchSettings settings;
    private final PrintStream out;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** The address of this host on the measured network, if it is one of several. */
    @Option(names = ADDRESS_OPTION, hidden = true)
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
        final boolean hasPath = hosts.get(ExperimentKeys.HOSTS).size() > 1;
        ExperimentKeys.PORTS.rejectIf(hosts.has(ExperimentKeys.PORTS) && !hasPath, "has no effect without two --hosts");
        if (hosts.isRemote()) {
            return MultiHostRun.runOnEach(
                    HostsRequest.ofProbe(
                            hosts.get(ExperimentKeys.HOSTS), hosts.usesSrun(), hosts.ports(), settings.runsDirectory()),
                    settings,
                    hostAddress -> commandOnHost(hasPath ? List.of(ADDRESS_OPTION, hostAddress) : List.of()),
                    this::printPath);
        }
        out.println("Examining this machine, about five seconds ...");
        final List<DiagnosticFinding> findings = Diagnostics.ofThisHost().findings(nic());
        final int status = print(findings);
        printConclusion(findings);
        return status;
    }

    private List<String> commandOnHost(final List<String> options) {
        return Stream.of(
                        Stream.of(spec.name()),
                        options.stream(),
                        settings.commandLine().stream().filter(CommandErrors.DEBUG_OPTION::equals))
                .flatMap(words -> words)
                .toList();
    }

    private int printPath(final List<String> blocked, final Optional<NetworkPath> path) {
        final int status = print(PathDiagnostics.findings(blocked, path));
        path.map(PathDiagnostics::hints).orElse(List.of()).forEach(out::println);
        return status;
    }

    /** Prints findings, and returns the exit status. */
    private int print(final List<DiagnosticFinding> findings) {
        for (final DiagnosticFinding finding : findings) {
            out.printf(Locale.ROOT, "%-7s  %-20s %s%n", finding.level(), finding.subject(), finding.text());
            if (!finding.advice().isEmpty()) {
                out.printf(Locale.ROOT, "%-7s  %-20s -> %s%n", "", "", finding.advice());
            }
        }
        return count(findings, DiagnosticLevel.BAD) > 0 ? ExitStatus.FAILED : ExitStatus.OK;
    }

    private void printConclusion(final List<DiagnosticFinding> findings) {
        final long badCount = count(findings, DiagnosticLevel.BAD);
        final long warningCount = count(findings, DiagnosticLevel.WARN);
        out.println(
                badCount > 0
                        ? "Not suitable for measurements: " + badCount + " BAD, " + warningCount + " WARN."
                        : warningCount > 0
                                ? "Suitable for measurements, with " + NumberFormats.pluralize(warningCount, "warning")
                                        + "."
                                : "Suitable for measurements.");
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
