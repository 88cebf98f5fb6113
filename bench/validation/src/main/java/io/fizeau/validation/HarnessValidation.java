package io.fizeau.validation;

import com.google.auto.service.AutoService;
import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.coordinator.doctor.SelfTestProvider;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.results.cli.ExitStatus;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The entry point of {@code doctor --self-test}. Stateless. */
@AutoService(SelfTestProvider.class)
public final class HarnessValidation implements SelfTestProvider {
    @Override
    public List<String> names() {
        return SelfTests.groups();
    }

    @Override
    public int run(final List<String> names, final RunContext context, final PrintStream out, final boolean isJson) {
        final List<SelfTest> experiments = SelfTests.named(names);
        RunFolder.checkWritable(context.outputDirectory());
        return context.withLock(() -> {
            try (GracefulShutdown shutdown = new GracefulShutdown()) {
                final SelfTestReport report = measure(experiments, context, shutdown);
                out.print(isJson ? report.json() : report.text());
                if (shutdown.isRequested()) {
                    context.out().println("INCOMPLETE: interrupted.");
                    return ExitStatus.INTERRUPTED;
                }
                return report.exitStatus();
            }
        });
    }

    private static SelfTestReport measure(
            final List<SelfTest> experiments, final RunContext context, final GracefulShutdown shutdown) {
        final Map<String, String> machineMetadata = new LinkedHashMap<>();
        machineMetadata.put("build", BuildInfo.read(context.settings().home()).gitCommit());
        machineMetadata.put("java", Runtime.version().toString());
        machineMetadata.put("cpus", CpuAffinity.allowed().toString());
        machineMetadata.put("load average before", loadAverage());
        final List<SelfTestOutcome> outcomes;
        try (SelfTestProgress progress = new SelfTestProgress(context.settings().terminal(), System::nanoTime)) {
            outcomes =
                    new SelfTestExecutor(experiments, new SelfTestRunner(context, progress, shutdown), progress).run();
        }
        machineMetadata.put("load average after", loadAverage());
        return new SelfTestReport(machineMetadata, outcomes);
    }

    private static String loadAverage() {
        final double average = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return average < 0 ? "unavailable: not reported by this system" : String.format(Locale.ROOT, "%.2f", average);
    }
}
