package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.suite.SpecBenchmark;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A suite is its benchmark class and one descriptor, loaded by {@code --plugin}. */
@Tag("release")
class SuiteFromAJarIT {
    @TempDir
    Path home;

    /** The name of the suite's parameter, as JMH's list of benchmarks encodes it. */
    private String transportParam = " 9 transport";

    @Test
    void shouldAppearInTheRunTheTableTheCsvAndTheReport() throws IOException, InterruptedException {
        String out;
        try (FizeauProcess fizeau = start(1)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            out = fizeau.out();
        }
        assertThat(out)
                .contains("1 row,")
                .containsPattern("(?m)^Reading a spec string")
                .containsPattern("inproc +[\\d.]+ (ns|us)");

        // The reader of the folder does not have the jar: the manifest describes the suite.
        Path folder = runFolder();
        assertThat(Files.readString(folder.resolve("report.html"))).contains("Reading a spec string");
        assertThat(OutputFormat.CSV.render(RunTable.of(RunReader.read(folder)), false))
                .containsPattern("specs,.*inproc,.*,time,")
                .contains(",characters,");
    }

    @Test
    void shouldEndTheRelaunchedCoordinatorIfItsParentIsKilled() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = start(1_000)) {
            fizeau.whileRunning().until(() -> fizeau.err().contains("round 1/"));
            List<ProcessHandle> processes = fizeau.handle().descendants().toList();
            fizeau.signal("KILL");

            FizeauProcess.assertExited(processes);
        }
    }

    @Test
    void shouldRefuseAReservedParameter() throws IOException, InterruptedException {
        transportParam = " 7 request";
        try (FizeauProcess fizeau = start("--dry-run")) {
            assertThat(fizeau.exitStatus()).isEqualTo(2);
            assertThat(fizeau.err()).contains("'request', which is reserved");
        }
    }

    @Test
    void shouldWriteToAFolderWithASemicolon() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = start("--transports inproc --rounds 1 --out " + home.resolve("a;b"))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
    }

    private FizeauProcess start(int rounds) throws IOException {
        return start("--transports inproc --rounds " + rounds);
    }

    private FizeauProcess start(String options) throws IOException {
        return FizeauProcess.start(
                home,
                command -> {
                    // Without the test classes, so that only the plug-in has the suite.
                    command.set(
                            command.indexOf("-cp") + 1,
                            Path.of("target/benchmarks.jar").toAbsolutePath().toString());
                    return new ProcessBuilder(command);
                },
                ("run --plugin " + plugin() + " " + options + " -- -wi 1 -w 50ms -r 50ms").split(" "));
    }

    private Path plugin() throws IOException {
        Path classes = LaunchSettings.codeLocation(SpecBenchmark.class);
        Path jar = home.resolve("suite.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(
                            file -> file.toString().matches(".*(SpecBenchmark.*[.]class|SuiteProvider|CompilerHints)"))
                    .toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
            }
            out.putNextEntry(new JarEntry("META-INF/BenchmarkList"));
            for (String line : Files.readAllLines(classes.resolve("META-INF/BenchmarkList"))) {
                out.write((line.contains("SpecBenchmark") ? line.replace(" 9 transport", transportParam) + '\n' : "")
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.findFirst().orElseThrow();
        }
    }
}
