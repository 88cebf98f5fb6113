package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.JvmManifest;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.PauseProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.bench.suite.RoundTripBenchmark;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Loads the classes of a typical coordinator, fork and server into one JVM, which archives them when it exits. */
public final class CdsTraining {
    /** What only separate processes use. Executing code is better than loading it, because that also archives its lambdas. */
    private static final Pattern LOADED_CLASSES = Pattern.compile(
            "(io/fizeau/bench/(agent|engine|fork|jmh|protocol|server)|org/openjdk/jmh/(results|runner))/.*\\.class");

    private CdsTraining() {}

    /** Takes no arguments. The class path must start with {@code benchmarks.jar}. */
    public static void main(final String[] arguments) throws IOException, RunnerException, ClassNotFoundException {
        final CompletableFuture<?> coordinator =
                CompletableFuture.runAsync(() -> FizeauCommand.execute(LaunchSettings.fromSystem("run", "--dry-run")));
        try (ZipFile jar =
                new ZipFile(LaunchSettings.codeLocation(CdsTraining.class).toFile())) {
            for (final ZipEntry entry : Collections.list(jar.entries())) {
                if (LOADED_CLASSES.matcher(entry.getName()).matches()) {
                    Class.forName(
                            entry.getName().replace(".class", "").replace('/', '.'),
                            false,
                            CdsTraining.class.getClassLoader());
                }
            }
        }
        JsonLine.parse(JsonLine.format(JvmManifest.read()));
        final Path directory = ScratchDirectory.create("fizeau-cds");
        try {
            new Runner(new OptionsBuilder()
                            .include(Pattern.quote(RoundTripBenchmark.class.getName()))
                            .param("transport", "tcp-blocking", "tcp-nio", "aeron-udp")
                            .param("messageBytes", "32")
                            .param("server", TrialSettings.THREAD)
                            .mode(Mode.AverageTime)
                            .forks(0)
                            .warmupIterations(0)
                            .measurementIterations(1)
                            .measurementTime(TimeValue.milliseconds(1))
                            .addProfiler(PauseProfiler.class)
                            .addProfiler(ServerProfiler.class)
                            .addProfiler(LatencyProfiler.class, "hlog=" + directory)
                            .verbosity(VerboseMode.SILENT)
                            .build())
                    .run();
        } finally {
            ScratchDirectory.delete(directory);
        }
        coordinator.join();
        System.exit(0);
    }
}
