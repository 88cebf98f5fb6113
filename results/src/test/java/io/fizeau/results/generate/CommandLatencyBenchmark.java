package io.fizeau.results.generate;

import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures the end-to-end latency of {@code compare} and {@code show} on a generated pair of runs. Each command runs as
 * a process with the JVM flags of {@code ./fizeau}, so JVM startup is included.
 */
public final class CommandLatencyBenchmark {
    private static final int REPETITIONS = 5;

    private CommandLatencyBenchmark() {}

    /**
     * Runs the benchmark, prints the results and deletes the generated files. Requires {@code target/results.jar}.
     *
     * @param args the number of rows per run and of forks per row.
     */
    public static void main(final String[] args) throws Exception {
        final Path directory = ScratchDirectory.create("fizeau-response-benchmark");
        try {
            new RunGenerator(1)
                    .rows(Integer.parseInt(args[0]))
                    .forks(Integer.parseInt(args[1]))
                    .ratio(1.05)
                    .writeRuns(directory, 1);
            final List<String> sides;
            try (Stream<Path> entries = Files.list(directory)) {
                sides = entries.map(Path::toString).sorted().toList();
            }
            final Path page = directory.resolve("page.html");
            time("show", List.of("show", sides.get(0)));
            time("compare", List.of("compare", sides.get(0), sides.get(1)));
            time("report of a run", List.of("show", "--html", sides.get(0), "--out", page.toString()));
            System.out.println("  " + Files.size(page) / 1000 + " kB");
            time(
                    "report of a comparison",
                    List.of("compare", "--html", sides.get(0), sides.get(1), "--out", page.toString()));
            System.out.println("  " + Files.size(page) / 1000 + " kB");
        } finally {
            ScratchDirectory.delete(directory);
        }
    }

    private static void time(final String name, final List<String> arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                Path.of("target", "results.jar").toString()));
        command.addAll(arguments);
        final double[] seconds = new double[REPETITIONS];
        int status = 0;
        for (int i = 0; i < REPETITIONS; i++) {
            final long startNs = System.nanoTime();
            status = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
            seconds[i] = (System.nanoTime() - startNs) / 1e9;
        }
        Arrays.sort(seconds);
        System.out.println(String.format(
                Locale.ROOT,
                "%s: %.2f s (%.2f to %.2f), status %d",
                name,
                seconds[REPETITIONS / 2],
                seconds[0],
                seconds[REPETITIONS - 1],
                status));
    }
}
