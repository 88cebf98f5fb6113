package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.Interruption;
import io.fizeau.bench.coordinator.runner.RunFacts;
import io.fizeau.bench.coordinator.runner.RunFacts.Probes;
import io.fizeau.bench.coordinator.runner.TransportEntries;
import io.fizeau.bench.coordinator.selftest.Outcome;
import io.fizeau.bench.coordinator.selftest.Report;
import io.fizeau.bench.coordinator.selftest.SelfTest;
import io.fizeau.bench.coordinator.selftest.SelfTestRunner;
import io.fizeau.bench.coordinator.selftest.SelfTests;
import io.fizeau.bench.coordinator.selftest.Verification;
import io.fizeau.bench.coordinator.selftest.Verification.VerificationProgress;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostManifest;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.cli.ExitStatus;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and the implementation of {@code doctor --self-test}. Written by picocli. */
final class SelfTestOptions {
    private static final String NAME = "self-test";

    /** How outcomes are written. */
    enum Format {
        TEXT,
        JSON
    }

    /** The values of {@code --only}, for the help text. */
    static final class ExperimentNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return SelfTests.groups().iterator();
        }
    }

    private final LaunchSettings settings;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            completionCandidates = ExperimentNames.class,
            description =
                    "with --self-test: run only these experiments: ${COMPLETION-CANDIDATES}. The last two are not in the default set, and"
                            + " accept a transport, as in warm-up/http2")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--cases",
            paramLabel = "REGEX",
            description =
                    "with --self-test: run only stall-correction, unsliced and sliced, with the matching cases, such as spin-1ms/client/open/2;"
                            + " '.' selects all of them")
    private List<Pattern> cases = new ArrayList<>();

    @Option(
            names = "--format",
            defaultValue = "text",
            paramLabel = "FORMAT",
            description = "with --self-test: text or json; default: ${DEFAULT-VALUE}")
    private Format format = Format.TEXT;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "with --self-test: the directory of the run folders; default: .fizeau/self-test")
    private @Nullable Path out;

    @Mixin
    private LockOption lock = new LockOption();

    SelfTestOptions(final LaunchSettings settings) {
        this.settings = settings;
    }

    /** Runs the selected experiments and returns the exit status. */
    int run() {
        if (!cases.isEmpty() && !only.isEmpty()) {
            throw TransportException.badRequest("--cases cannot be combined with --only");
        }
        final List<SelfTest> experiments = cases.isEmpty() ? SelfTests.named(only) : SelfTests.stallCorrection(cases);
        RunFolder.check(runs());
        return lock.holding(progressTerminal(), () -> {
            try (Interruption interruption = new Interruption()) {
                return verify(experiments, interruption);
            }
        });
    }

    private int verify(final List<SelfTest> experiments, final Interruption interruption) {
        final Terminal terminal = settings.terminal();
        final Terminal progressTerminal = progressTerminal();
        final Map<String, String> machine = new LinkedHashMap<>();
        machine.put("build", BuildFacts.read(settings.home()).gitCommit());
        machine.put("java", Runtime.version().toString());
        machine.put("processors", CpuAffinity.allowed().toString());
        machine.put("load average before", loadAverage());
        final List<Outcome> outcomes;
        try (VerificationProgress progress = new VerificationProgress(progressTerminal, System::nanoTime)) {
            final SelfTestRunner runner = new SelfTestRunner(runs(), facts(), progress, interruption);
            outcomes = new Verification(experiments, runner, progress).run();
        }
        machine.put("load average after", loadAverage());
        final Report report = new Report(machine, outcomes);
        terminal.out().print(format == Format.JSON ? report.json() : report.text());
        if (interruption.isRequested()) {
            progressTerminal.out().println("INCOMPLETE: interrupted.");
            return ExitStatus.INTERRUPTED;
        }
        return report.isOk() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private Path runs() {
        return out == null ? settings.cache().resolve(NAME) : out;
    }

    /** Returns the terminal for progress lines, which must not mix with JSON on standard output. */
    private Terminal progressTerminal() {
        final Terminal terminal = settings.terminal();
        return format == Format.JSON ? new Terminal(System.err, false, terminal.columns()) : terminal;
    }

    /** What the manifests say beside the forks; the machine is described once for all. */
    private BiFunction<String, List<ConfiguredTransport>, RunFacts> facts() {
        final BuildFacts build = BuildFacts.read(settings.home());
        final Map<String, String> host = HostManifest.read();
        return (label, transports) -> new RunFacts(
                label,
                Instant.now(),
                NAME,
                "LOOPBACK",
                "none",
                settings.commandLine(),
                build,
                host,
                TransportEntries.of(
                        transports, transport -> Manifest.Kit.notRun("the self-test checks only the harness")),
                new Probes(),
                List.of());
    }

    private static String loadAverage() {
        final double average = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return average < 0 ? "unavailable: this system tells none" : String.format(Locale.ROOT, "%.2f", average);
    }
}
