package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gate skips the benchmarks that a change cannot affect, and no others. */
class UnchangedCodeIT {
    /** Iteration fixtures prevent time slices, whose scores would reveal a change that the class log has missed. */
    private static final String BENCHMARKS = """
            public static class Work { public long ms = 1; }
            static void spin(long ms) { for (long t = System.nanoTime(); System.nanoTime() - t < ms * 1_000_000; ) {} }
            @Benchmark public void innocent(Innocent work) { spin(work.ms); }
            @Benchmark public void sliced() { spin(1); }
            @Benchmark public void loaded(Loaded work) { spin(work.ms); }
            @Benchmark public void reflection(Reflection work) { spin(work.ms); }
            @Benchmark public void classFile(ClassFile work) { spin(work.ms); }
            @Benchmark public void resource(Resource work) { spin(work.ms); }
            @Benchmark public void process(Child work) { spin(work.ms); }
            """
            + state("Innocent", "")
            + state("Loaded", "ms = Changed.ms();")
            + state("Reflection", "try { Class.forName(\"demo.Added\"); ms = 10; } catch (ClassNotFoundException e) {}")
            + state(
                    "ClassFile",
                    "ms = new String(getClass().getResourceAsStream(\"/demo/Changed.class\").readAllBytes()).contains(\"slow\") ? 10 : 1;")
            + state("Resource", "ms = getClass().getResourceAsStream(\"/work\").readAllBytes().length;")
            + state("Child", """
                    if (ms == 1) ms += new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp",
                            System.getProperty("java.cla" + new String("ss.path")), "demo.Changed").start().waitFor();""");

    private static final String CHANGED =
            "class Changed { static long ms() { return %d; } public static void main(String[] %s) { System.exit(%<s.length + (int) ms()); } static void %<s() {} }";
    private static final String OLD_CLASSES = CHANGED.formatted(1, "fast");
    private static final String NEW_CLASSES = CHANGED.formatted(10, "slow") + " class Added {}";

    @TempDir
    Path home;

    private static String state(String name, String setUp) {
        return "@State(Scope.Thread) public static class %s extends Work { @Setup(Level.Iteration) public void setUp() throws Exception { %s } }"
                .formatted(name, setUp);
    }

    @Test
    void shouldPassARepackedJarAtOnceUnlessTheUserAsksForMeasurements() throws IOException {
        String base = jar("old", OLD_CLASSES, "1");
        String same = jar("new", OLD_CLASSES, "1");

        assertThat(DryRun.of(home, "run", same, "--against", base, "--fail-on-regression")
                        .plan())
                .contains("Nothing was measured", "PASSED");
        assertThat(DryRun.of(home, "run", same, "--against", base, "--rounds=4").plan())
                .contains("4 rounds");
        assertThat(DryRun.of(home, "run", same, "--against", "self").plan()).contains("4 rounds");
    }

    @ParameterizedTest
    @CsvSource({
        "META-INF/maven/demo/pom.properties, '', true",
        "META-INF/maven/demo/pom.properties, pom.properties, false",
        "plugins/demo/Impl.class, '', false",
        "../beside, getCodeSource, false"
    })
    void shouldPassAtOnceOnlyIfNoCodeCanReadADifferentFile(String file, String constant, boolean isUnchanged)
            throws IOException {
        String classes = "class Reader { String text = \"" + constant + "\"; }";
        List<String> jars = new ArrayList<>();
        for (String content : List.of("1", "2")) {
            Map<String, String> resources = file.startsWith("..") ? Map.of() : Map.of(file, content);
            jars.add(JmhJar.write(home.resolve(content + ".jar"), "@Benchmark public void run() {}", classes, resources)
                    .toString());
        }

        String plan =
                DryRun.of(home, "run", jars.get(0), "--against", jars.get(1)).plan();

        assertThat(plan.contains("Nothing was measured")).as(plan).isEqualTo(isUnchanged);
        assertThat(plan.contains("ends after one round")).as(plan).isEqualTo(!constant.isEmpty());
    }

    @Test
    @Tag("ci")
    void shouldEndTheBenchmarksThatLoadNoChangedClassAfterOneRound() throws Exception {
        assertThat(gate(NEW_CLASSES, "1", "innocent sliced", ExitStatus.OK, "--threshold=100%"))
                .containsPattern("innocent .* code unchanged")
                .containsPattern("sliced .* code unchanged")
                .contains("2 benchmarks with unchanged code");
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"loaded", "reflection", "classFile", "process"})
    void shouldFailHoweverAChangedClassIsReached(String benchmark) throws Exception {
        gate(NEW_CLASSES, "1", benchmark, ExitStatus.FAILED, "--threshold=10%");
    }

    @Test
    @Tag("release")
    void shouldFailIfOnlyAResourceDiffers() throws Exception {
        gate(OLD_CLASSES, "0123456789", "resource", ExitStatus.FAILED, "--threshold=10%");
    }

    private String jar(String name, String classes, String resource) throws IOException {
        return JmhJar.write(home.resolve(name + ".jar"), BENCHMARKS, classes, Map.of("work", resource))
                .toString();
    }

    private String gate(String classes, String resource, String benchmarks, int status, String option)
            throws Exception {
        String command = "run %s --against %s --fail-on-regression %s -- %s -wi 1 -w 100ms -i 1 -r 150ms"
                .formatted(jar("new", classes, resource), jar("old", OLD_CLASSES, "1"), option, benchmarks);
        try (FizeauProcess fizeau = FizeauProcess.start(home, ProcessBuilder::new, command.split(" ", -1))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(status);
            assertThat(fizeau.out()).doesNotContain("forks failed");
            return fizeau.out();
        }
    }
}
