package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.TckEntry;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.TransportEntries;
import io.fizeau.bench.coordinator.selftest.SelfTest;
import io.fizeau.bench.coordinator.selftest.SelfTestExecutor;
import io.fizeau.bench.coordinator.selftest.SelfTestOutcome;
import io.fizeau.bench.coordinator.selftest.SelfTestProgress;
import io.fizeau.bench.coordinator.selftest.SelfTestReport;
import io.fizeau.bench.coordinator.selftest.SelfTestRunner;
import io.fizeau.bench.coordinator.selftest.SelfTests;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.run.RunChecks;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and the implementation of {@code doctor --self-test}. Written by picocli. */
final class SelfTestOptions {
    private static final String NAME = "self-test";

    /** The output format. */
    enum SelfTestFormat {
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

    @Mixin
    private LockOption lockOption = new LockOption();

    SelfTestOptions(final LaunchSettings settings) {
        this.settings = settings;
    }

    /** Runs the selected experiments and returns the exit status. */
    int run() {
        final List<SelfTest> experiments = SelfTests.named(selectedNames);
        RunFolder.checkWritable(runsDirectory());
        return lockOption.withLock(progressTerminal(), () -> {
            try (GracefulShutdown shutdown = new GracefulShutdown()) {
                return runExperiments(experiments, shutdown);
            }
        });
    }

    private int runExperiments(final List<SelfTest> experiments, final GracefulShutdown shutdown) {
        final Terminal terminal = settings.terminal();
        final Terminal progressTerminal = progressTerminal();
        final Map<String, String> machineMetadata = new LinkedHashMap<>();
        machineMetadata.put("build", BuildInfo.read(settings.home()).gitCommit());
        machineMetadata.put("java", Runtime.version().toString());
        machineMetadata.put("cpus", CpuAffinity.allowed().toString());
        machineMetadata.put("load average before", loadAverage());
        final List<SelfTestOutcome> outcomes;
        try (SelfTestProgress progress = new SelfTestProgress(progressTerminal, System::nanoTime)) {
            final SelfTestRunner runner = new SelfTestRunner(runsDirectory(), metadataFactory(), progress, shutdown);
            outcomes = new SelfTestExecutor(experiments, runner, progress).run();
        }
        machineMetadata.put("load average after", loadAverage());
        final SelfTestReport report = new SelfTestReport(machineMetadata, outcomes);
        terminal.out().print(format == SelfTestFormat.JSON ? report.json() : report.text());
        if (shutdown.isRequested()) {
            progressTerminal.out().println("INCOMPLETE: interrupted.");
            return ExitStatus.INTERRUPTED;
        }
        return report.exitStatus();
    }

    private Path runsDirectory() {
        return outputDirectory == null ? settings.cacheDirectory().resolve(NAME) : outputDirectory;
    }

    /** Returns the terminal for progress lines, which must not mix with JSON on standard output. */
    private Terminal progressTerminal() {
        final Terminal terminal = settings.terminal();
        return format == SelfTestFormat.JSON ? new Terminal(System.err, false, terminal.columns()) : terminal;
    }

    /** Returns a factory of run metadata. The build and host are read only once. */
    private BiFunction<String, List<ConfiguredTransport>, RunMetadata> metadataFactory() {
        final BuildInfo build = BuildInfo.read(settings.home());
        final Map<String, String> host = HostManifest.read();
        return (label, transports) -> new RunMetadata(
                label,
                Instant.now(),
                NAME,
                "LOOPBACK",
                "none",
                settings.commandLine(),
                build,
                host,
                TransportEntries.of(transports, transport -> TckEntry.notRun("the self-test checks only the harness")),
                List.of(),
                List.of(),
                RunChecks.DEFAULT);
    }

    private static String loadAverage() {
        final double average = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return average < 0 ? "unavailable: not reported by this system" : String.format(Locale.ROOT, "%.2f", average);
    }
}
