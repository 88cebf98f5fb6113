package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.PathSyntax;
import io.fizeau.results.document.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The doctor's findings about the path between hosts, and the commands that emulate it. Stateless. */
public final class PathDiagnostics {
    private PathDiagnostics() {}

    /**
     * Returns the findings of a probe. Blocked traffic is only a warning while some other gets through.
     *
     * @param blocked a sentence for each kind of traffic that a firewall blocks.
     * @param path the measured path; empty if all traffic is blocked.
     */
    public static List<DiagnosticFinding> findings(final List<String> blocked, final Optional<NetworkPath> path) {
        final List<DiagnosticFinding> findings = new ArrayList<>();
        if (blocked.isEmpty()) {
            findings.add(DiagnosticFinding.ok("firewall", "TCP and UDP reach the server, and UDP reaches the client"));
        }
        for (final String sentence : blocked) {
            findings.add(new DiagnosticFinding(
                    path.isPresent() ? DiagnosticLevel.WARN : DiagnosticLevel.BAD, "firewall", sentence, ""));
        }
        path.ifPresent(
                measured -> findings.add(
                        DiagnosticFinding.warnIf(
                                !measured.uncertainRates().isEmpty() && measured.hasDelay(),
                                "path",
                                PathSyntax.describe(measured),
                                "the hosts or a policer limited the probe, so no row reports 'link rate': if you know the rate, specify it with --path")));
        return findings;
    }

    /** Returns the lines that show how to reuse a path. */
    public static List<String> hints(final NetworkPath path) {
        return List.of(
                "To skip the probe: --path " + ShellCommand.quoted(PathSyntax.format(path)),
                "To emulate " + emulated(path) + ": --impair " + PathSyntax.emulation(path, true),
                recoveryHint(path));
    }

    /** Returns a line with the command that measures the default run's loss recovery on an emulated path. That suite plants its own losses. */
    public static String recoveryHint(final NetworkPath path) {
        return "To measure loss recovery on " + emulated(path) + ":" + System.lineSeparator() + "  "
                + ShellCommand.fizeau(
                        "run",
                        "--preset",
                        "overview",
                        "--suites",
                        "recovery",
                        "--impair",
                        PathSyntax.emulation(path, false));
    }

    private static String emulated(final NetworkPath path) {
        return path.roundTrip().toNanos() < 2 * PathSyntax.MIN_EMULATED_DELAY_NS
                ? "the nearest path, whose delay is long enough for the emulator"
                : "this path, apart from its queue";
    }
}
