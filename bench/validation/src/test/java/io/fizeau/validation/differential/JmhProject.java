package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.source.MavenArtifacts;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The benchmarks of a project that knows nothing of Fizeau, and plain JMH as their reference.
 *
 * @param home a directory for files.
 */
record JmhProject(Path home, String classPath) {
    /** Resolves published artifacts, such as JMH's samples. */
    static JmhProject ofArtifacts(Path home, String coordinates) {
        LaunchSettings settings =
                new LaunchSettings(Path.of("..").toAbsolutePath(), new Terminal(System.out, false, 120), List.of());
        return new JmhProject(
                home,
                MavenArtifacts.resolve(coordinates, List.of(), settings).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(":")));
    }

    /** Compiles a class of {@code jmh-cases}. The libraries are shaded into its jar, and JMH follows that on the class path. */
    static JmhProject compile(Path home, String name, boolean isNew, String jmhVersion, String... libraries)
            throws Exception {
        Path classes = Files.createTempDirectory(home, "classes");
        for (String library : libraries) {
            execute(
                    home,
                    "unzip -q %s -d %s -x META-INF/MANIFEST.MF *module-info.class"
                            .formatted(ofArtifacts(home, library).classPath, classes));
        }
        String jmh = ofArtifacts(home, "org.openjdk.jmh:jmh-generator-annprocess:" + jmhVersion).classPath;
        Path side = Files.writeString(
                classes.resolve("Side.java"),
                "package cases; class Side { static final boolean NEW = " + isNew + "; }");
        execute(
                home,
                "%s -processorpath %s -cp %s:%s -d %s %s validation/jmh-cases/%s.java"
                        .formatted(tool("javac"), jmh, classes, jmh, classes, side, name));
        execute(home, "%s cf %s.jar -C %s .".formatted(tool("jar"), classes, classes));
        return new JmhProject(home, classes + ".jar:" + jmh);
    }

    /** Returns the result of one fork of plain JMH. */
    JsonNode measure(String arguments) throws Exception {
        Path file = Files.createTempFile(home, "jmh", ".json");
        jmh(arguments + " -f 1 -foe true -rf json -rff " + file);
        return new ObjectMapper().readTree(file.toFile()).path(0);
    }

    /** Returns the output of plain JMH. */
    String jmh(String arguments) throws Exception {
        return execute(
                home,
                "%s -Djmh.ignoreLock=true -cp %s org.openjdk.jmh.Main %s"
                        .formatted(tool("java"), classPath, arguments));
    }

    /** Runs Fizeau with this project as the candidate, and returns the run. */
    Run compareWith(String baseline, String arguments) throws Exception {
        Path out = Files.createTempDirectory(home, "runs");
        String command = "run %s --against %s --out %s %s".formatted(classPath, baseline, out, arguments);
        try (FizeauProcess fizeau = FizeauProcess.start(home, FizeauProcess::withDefaultJit, command.split(" ", -1))) {
            fizeau.exitStatus();
            assertThat(out).as(fizeau.out() + fizeau.err()).isNotEmptyDirectory();
            fizeau.out()
                    .lines()
                    .filter(line -> line.contains("without time slices"))
                    .forEach(System.out::println);
        }
        try (Stream<Path> runs = Files.list(out)) {
            return RunReader.read(runs.findFirst().orElseThrow());
        }
    }

    private static Path tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name);
    }

    private static String execute(Path home, String command) throws Exception {
        try (FizeauProcess process = FizeauProcess.start(
                home, FizeauProcess.withDefaultJit(new ArrayList<>(List.of(command.split(" ", -1)))))) {
            assertThat(process.exitStatus()).as(process.out() + process.err()).isZero();
            return process.out();
        }
    }
}
