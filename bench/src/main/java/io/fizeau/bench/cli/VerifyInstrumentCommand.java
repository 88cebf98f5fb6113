package io.fizeau.bench.cli;

import io.fizeau.bench.cli.MeasuringOptions.LockOption;
import io.fizeau.bench.pin.CpuAffinity;
import io.fizeau.bench.runfolder.BuildFacts;
import io.fizeau.bench.runfolder.Manifest;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.runner.Interruption;
import io.fizeau.bench.runner.RunFacts;
import io.fizeau.bench.runner.RunFacts.Probes;
import io.fizeau.bench.selftest.Experiment;
import io.fizeau.bench.selftest.ExperimentRunner;
import io.fizeau.bench.selftest.Experiments;
import io.fizeau.bench.selftest.Outcome;
import io.fizeau.bench.selftest.Report;
import io.fizeau.bench.selftest.Verification;
import io.fizeau.bench.selftest.Verification.VerificationProgress;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.bench.settings.LaunchSettings.Terminal;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostManifest;
import io.fizeau.core.registry.ConfiguredTransport;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Whether the instrument is right, on the machine where it stands. */
@Command(
        name = "verify-instrument",
        description = "Does experiments whose answer is known beforehand, and says whether they come out right here.",
        footer = {
            "",
            "Takes about eight minutes; nothing else should run meanwhile.",
            "Exit status: 0 if all is OK, 1 if something is OFF, 2 for bad input, 130 if interrupted."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class VerifyInstrumentCommand implements Callable<Integer> {
    /** How outcomes are written. */
    enum Format {
        TEXT,
        JSON
    }

    /** The values of {@code --only}, for the help text. */
    static final class ExperimentNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Experiments.groups().iterator();
        }
    }

    private final LaunchSettings settings;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            completionCandidates = ExperimentNames.class,
            description = "run only these: ${COMPLETION-CANDIDATES}. The last two are not in the default set, and"
                    + " accept a transport, as in warm-up/http2")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--cases",
            paramLabel = "REGEX",
            description = "run only stall-correction, with the matching cases, such as spin-1ms/client/open/2;"
                    + " '.' selects all of them")
    private List<Pattern> cases = new ArrayList<>();

    @Option(
            names = "--format",
            defaultValue = "text",
            paramLabel = "FORMAT",
            description = "text or json; default: ${DEFAULT-VALUE}")
    private Format format = Format.TEXT;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "where the experiments' run folders go; default: .fizeau/instrument")
    private @Nullable Path out;

    @Mixin
    private LockOption lock = new LockOption();

    VerifyInstrumentCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        if (!cases.isEmpty() && !only.isEmpty()) {
            throw TransportException.badRequest("--cases cannot be combined with --only");
        }
        final List<Experiment> experiments =
                cases.isEmpty() ? Experiments.named(only) : List.of(Experiments.stallCorrection(cases));
        RunFolder.check(runs());
        return lock.holding(beside(), () -> {
            try (Interruption interruption = new Interruption()) {
                return verify(experiments, interruption);
            }
        });
    }

    private int verify(final List<Experiment> experiments, final Interruption interruption) {
        final Terminal terminal = settings.terminal();
        final Terminal beside = beside();
        final Map<String, String> machine = new LinkedHashMap<>();
        machine.put("build", BuildFacts.read(settings.home()).gitCommit());
        machine.put("java", Runtime.version().toString());
        machine.put("processors", CpuAffinity.allowed().toString());
        machine.put("load average before", loadAverage());
        final List<Outcome> outcomes;
        try (VerificationProgress progress = new VerificationProgress(beside, System::nanoTime)) {
            final ExperimentRunner laboratory = new ExperimentRunner(runs(), facts(), progress, interruption);
            outcomes = new Verification(experiments, laboratory, progress).run();
        }
        machine.put("load average after", loadAverage());
        final Report report = new Report(machine, outcomes);
        terminal.out().print(format == Format.JSON ? report.json() : report.text());
        if (interruption.isRequested()) {
            beside.out().println("INCOMPLETE: interrupted.");
        }
        if (interruption.isRequested()) {
            return FizeauCommand.INTERRUPTED;
        }
        return report.isOk() ? FizeauCommand.OK : FizeauCommand.FAILED;
    }

    private Path runs() {
        return out == null ? settings.cache().resolve("instrument") : out;
    }

    /** For what is no outcome: if these are JSON, they are all there is on standard output. */
    private Terminal beside() {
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
                "verify-instrument",
                "LOOPBACK",
                "none",
                settings.commandLine(),
                build,
                host,
                TransportEntries.of(
                        transports, transport -> Manifest.Kit.notRun("verify-instrument asks the instrument alone")),
                new Probes(),
                null,
                null);
    }

    private static String loadAverage() {
        final double average = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return average < 0 ? "unavailable: this system tells none" : String.format(Locale.ROOT, "%.2f", average);
    }
}
