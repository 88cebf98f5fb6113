package io.fizeau.results.store;

import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.generate.RunGenerator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures export and query time for many generated runs: a full export, a no-op export, an incremental export of one
 * run, and a regression query. Each of these runs in its own process and reports its peak memory.
 *
 * <pre>{@code
 * ./mvnw -q -Dfast install -pl results -am
 * ./mvnw -q -pl results test-compile exec:exec -Dexec.executable=java -Dexec.classpathScope=test \
 *     -Dexec.args="-cp %classpath io.fizeau.results.store.StoreBenchmark 10000 2 5 100"
 * }</pre>
 */
public final class StoreBenchmark {
    /** Compares each run's p99 with the median of the previous twenty. */
    static final String REGRESSIONS = """
            WITH of_run AS (
              SELECT started_at, run, benchmark, transport, message_bytes, exp(avg(ln(value))) AS p99_ns
              FROM forks JOIN runs USING (run, month)
              WHERE metric = 'p99' AND valid
              GROUP BY ALL
            ), beside AS (
              SELECT *, median(p99_ns) OVER (
                PARTITION BY benchmark, transport, message_bytes
                ORDER BY started_at ROWS BETWEEN 20 PRECEDING AND 1 PRECEDING) AS before_ns
              FROM of_run
            )
            SELECT run, transport, message_bytes, p99_ns, before_ns, p99_ns / before_ns AS ratio
            FROM beside
            WHERE ratio > 1.05
            ORDER BY ratio DESC
            """;

    private static final ExportProgress PROGRESS =
            new ExportProgress(line -> System.out.println("  " + line), System::nanoTime);

    private StoreBenchmark() {}

    /**
     * Runs the benchmark, prints the results and deletes the generated files.
     *
     * @param args the numbers of runs, rows per run, forks per row and histogram buckets; or a step and a directory.
     */
    public static void main(final String[] args) throws Exception {
        if (args.length == 2) {
            step(args[0], Path.of(args[1]));
            print(
                    "  CPU %.2f s",
                    ProcessHandle.current()
                                    .info()
                                    .totalCpuDuration()
                                    .orElseThrow()
                                    .toMillis()
                            / 1e3);
            return;
        }
        final int[] sizes = Stream.of(args).mapToInt(Integer::parseInt).toArray();
        final Path directory = ScratchDirectory.create("fizeau-store-benchmark");
        try {
            final long startNs = System.nanoTime();
            IntStream.range(0, sizes[0]).forEach(i -> generate(directory.resolve("runs"), i, sizes));
            print(
                    "%d runs of %d rows, %d forks, %d buckets generated in %.0f s",
                    sizes[0], sizes[1], sizes[2], sizes[3], seconds(startNs));
            runInSubprocess("export", directory);
            runInSubprocess("export", directory);
            generate(directory.resolve("runs"), sizes[0], sizes);
            runInSubprocess("export", directory);
            runInSubprocess("query", directory);
        } finally {
            ScratchDirectory.delete(directory);
        }
    }

    private static void generate(final Path runs, final int index, final int[] sizes) {
        final Instant start = Instant.parse("2025-01-01T00:00:00Z").plus(Duration.ofHours(index));
        final String name = start.toString().replaceAll("[-:]", "") + "-run";
        new RunGenerator(index)
                .rows(sizes[1])
                .forks(sizes[2])
                .buckets(sizes[3])
                .start(start)
                .write(runs.resolve(name));
    }

    private static void runInSubprocess(final String step, final Path directory)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                classPath(),
                StoreBenchmark.class.getName(),
                step,
                directory.toString()));
        final long startNs = System.nanoTime();
        final int status = new ProcessBuilder(command).inheritIO().start().waitFor();
        print("  %s: the process took %.2f s, status %d", step, seconds(startNs), status);
    }

    /** Uses DuckDB from the results jar, with its native library next to it, as in production. */
    private static String classPath() {
        final Path jar = Path.of("target", "results.jar");
        final List<String> entries =
                new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        if (Files.exists(jar)) {
            entries.removeIf(entry -> entry.contains("duckdb_jdbc"));
            entries.add(jar.toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    private static void step(final String step, final Path directory) throws IOException {
        if (step.equals("export")) {
            export(directory);
        } else {
            query(directory.resolve("store"));
        }
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            lines.filter(line -> line.startsWith("VmHWM")).forEach(line -> print("  peak memory %s", line));
        }
    }

    private static void export(final Path directory) throws IOException {
        final List<Path> runs;
        try (Stream<Path> entries = Files.list(directory.resolve("runs"))) {
            runs = entries.sorted().toList();
        }
        final long startNs = System.nanoTime();
        final ExportReport report =
                ParquetStore.update(StoreFixture.unnamed(runs), directory.resolve("store"), false, PROGRESS);
        final double elapsedSeconds = seconds(startNs);
        print(
                "export: %d read, %d unchanged, %.2f s including DuckDB startup, %.2f ms per run read",
                report.readCount(),
                report.unchangedCount(),
                elapsedSeconds,
                report.readCount() == 0 ? 0 : elapsedSeconds * 1e3 / report.readCount());
    }

    private static void query(final Path store) {
        for (int i = 0; i < 5; i++) {
            final AtomicLong lines = new AtomicLong();
            final long startNs = System.nanoTime();
            StoreQuery.execute(store, REGRESSIONS, 0, new QueryResultHandler() {
                @Override
                public void onColumns(final List<String> columns) {}

                @Override
                public void onRow(final List<Object> values) {
                    lines.incrementAndGet();
                }
            });
            print("regression table: %d rows in %.3f s including DuckDB startup", lines.get(), seconds(startNs));
        }
        final List<List<Object>> counts = new ArrayList<>();
        StoreQuery.execute(
                store,
                "SELECT (SELECT count(*) FROM runs), (SELECT count(*) FROM forks), (SELECT count(*) FROM percentiles)",
                0,
                ParquetStoreIT.collectingHandler(counts));
        print("records in runs, forks, percentiles: %s", counts.get(0));
    }

    private static double seconds(final long startNs) {
        return (System.nanoTime() - startNs) / 1e9;
    }

    private static void print(final String format, final Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
