package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only sides that cannot differ pass unmeasured, and {@code --affected} selects every benchmark that reaches a change. */
class AffectedIT {

    private static final String BENCHMARKS = """
            public static class Work { public long ms = 1; }
            static void spin(long ms) { for (long t = System.nanoTime(); System.nanoTime() - t < ms * 1_000_000; ) {} }
            @Benchmark public void innocent(Innocent work) { spin(work.ms); }
            @Benchmark public void sliced() { spin(1); }
            @Benchmark public void cached(Cached work) { spin(Cached.ms); }
            @Benchmark public void registered(Registered work) { spin(work.ms); }
            @State(Scope.Thread) public static class Registered extends Work {
                @Param({"1", "2", "3"}) public int size;
                @Setup public void setUp() {
                    if (java.security.Security.getProvider("P") == null) {
                        java.security.Provider provider = new java.security.Provider("P", "1", "") {};
                        provider.put("work", new java.util.function.LongSupplier() { long any = Changed.ms(); public long getAsLong() { return Changed.ms(); } });
                        java.security.Security.addProvider(provider);
                    }
                    ms = ((java.util.function.LongSupplier) java.security.Security.getProvider("P").get("work")).getAsLong();
                }
            }
            @Benchmark public void halting() { Runtime.getRuntime().halt(7); }
            @Benchmark public void systemLoader() { if (Demo.class.getClassLoader() != ClassLoader.getSystemClassLoader()) throw new Error(); }
            @State(Scope.Thread) public static class Cached {
                @Param({"a", "b", "c"}) public String kind;
                static long ms;
                @Setup public void setUp() {
                    if (ms == 0) ms = System.getProperties().putIfAbsent("kind", kind) == null && kind.equals("b") ? Changed.ms() : 1;
                }
            }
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
                .contains("Nothing was measured", "identical code and settings");
        assertThat(DryRun.of(home, "run", same, "--against", base, "--rounds=4").plan())
                .contains("4 rounds");
        assertThat(DryRun.of(home, "run", same, "--against", "self").plan()).contains("4 rounds");
    }

    @ParameterizedTest
    @CsvSource({
        "META-INF/maven/demo/pom.properties, '', true",
        "META-INF/maven/demo/pom.properties, pom.properties, false",
        "plugins/demo/Impl.class, '', false",
        "META-INF/NOTICE.txt, '', true",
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
        assertThat(plan.contains("A/A")).as(plan).isFalse();
    }

    @Test
    void shouldNotCallJarsWithDifferentManifestsIdentical() throws IOException {
        String base = jar("old", OLD_CLASSES, "1");
        Path other = Files.copy(Path.of(base), home.resolve("other.jar"));
        try (FileSystem zip = FileSystems.newFileSystem(other)) {
            Path manifest = zip.getPath(JarFile.MANIFEST_NAME);
            Files.writeString(manifest, "Multi-Release: true\r\n" + Files.readString(manifest));
        }

        assertThat(DryRun.of(home, "run", other.toString(), "--against", base).plan())
                .contains("4 rounds")
                .doesNotContain("A/A");
    }

    @Test
    @Tag("ci")
    void shouldSelectEachRowThatReachesAChangedClassAndNoOther() throws Exception {
        String plan = run(NEW_CLASSES, "1", "--affected --dry-run", ".", ExitStatus.OK);

        assertThat(plan)
                .contains(
                        "9 benchmarks, 4 rounds",
                        "Demo.cached kind=b, Demo.loaded, Demo.registered size=1, Demo.registered size=2, Demo.registered size=3: the class demo.Changed differs",
                        "Affected: Demo.reflection: the class demo.Added differs",
                        "Affected: Demo.classFile: demo.Demo$ClassFile could read class files",
                        "Affected: Demo.process: a child process",
                        "Affected: Demo.halting: the brief run failed (exit status 7)",
                        "Not measured: Demo.cached kind=a, Demo.cached kind=c, Demo.innocent, Demo.resource, Demo.sliced, Demo.systemLoader: no changed class");
    }

    @Test
    void shouldSelectEverythingIfAResourceDiffers() throws Exception {
        assertThat(run(OLD_CLASSES, "2", "--affected --dry-run", "innocent resource", ExitStatus.OK))
                .contains("Affected: Demo.innocent, Demo.resource: the resource work differs");
    }

    @Test
    void shouldExitWithZeroButPassNothingIfNothingIsSelected() throws Exception {
        assertThat(run(NEW_CLASSES, "1", "--affected", "innocent", ExitStatus.OK))
                .contains("Not measured: Demo.innocent", "SKIPPED. 1 benchmark not measured")
                .doesNotContain("PASSED");

        final DryRun stored = DryRun.execute(
                home, List.of("show", "--runs", home.resolve("results/runs").toString(), "--format", "json"));
        assertThat(stored.status()).as(stored.err()).isZero();
        assertThat(stored.out()).contains("SKIPPED", "Demo.innocent");
    }

    @Test
    void shouldMeasureABenchmarkThatLoadsNoChangedClassByDefault() throws Exception {
        assertThat(run(NEW_CLASSES, "1", "--dry-run", "innocent", ExitStatus.OK))
                .contains("1 benchmark, 4 rounds, 8 forks")
                .doesNotContainIgnoringCase("not measured");
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"--affected", "--threshold=100%"})
    void shouldStayUndecidedWithoutARenamedBenchmark(String option) throws Exception {
        JmhJar.write(
                home.resolve("new.jar"),
                BENCHMARKS.replace("void sliced", "void renamed"),
                OLD_CLASSES,
                Map.of("work", "1"));

        assertThat(run(home.resolve("new.jar").toString(), option, "innocent sliced renamed", ExitStatus.INVALID))
                .contains("Undecided: Demo.sliced was not compared: only in base", "-e 'demo\\.Demo\\.sliced$'");
    }

    @Test
    @Tag("release")
    void shouldMergeThePartsOfAMatrixAlthoughOneSelectsNothing() throws Exception {
        String runs = home.resolve("matrix").toString();
        List<String> show = List.of("show", runs);
        String candidate = jar("new", NEW_CLASSES, "1");

        run(candidate, "--affected --part 0/2 --out " + runs, "cached", ExitStatus.OK);
        assertThat(DryRun.execute(home, show)).satisfies(early -> {
            assertThat(early.status()).isEqualTo(ExitStatus.INVALID);
            assertThat(early.out()).contains("missing: part 1");
        });
        run(candidate, "--affected --part 0/2 --out " + runs, "cached", ExitStatus.BAD_INPUT);
        assertThat(run(candidate, "--affected --part 1/2 --out " + runs, "cached", ExitStatus.FAILED))
                .containsPattern("Demo.cached kind=b +throughput .* slower");

        DryRun merged = DryRun.execute(home, show);
        assertThat(merged.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(merged.out() + merged.err())
                .contains(
                        "Demo.cached kind=a, Demo.cached kind=c",
                        "REGRESSED. 1 worse, 0 undecided, 0 passed, with a threshold of 10 %; 2 benchmarks not measured")
                .doesNotContain("INCOMPLETE");
    }

    @ParameterizedTest
    @CsvSource({"innocent, 0", "loaded, 3"})
    void shouldMergePartsThatAllSelectNothingIfTheyHadTheSameBenchmarks(String otherPattern, int status)
            throws Exception {
        String runs = home.resolve("matrix").toString();
        run(OLD_CLASSES, "1", "--part 0/2 --out " + runs, "innocent", ExitStatus.OK);
        run(OLD_CLASSES, "1", "--part 1/2 --out " + runs, otherPattern, ExitStatus.OK);

        DryRun merged = DryRun.execute(home, List.of("show", runs));

        assertThat(merged.status()).as(merged.err()).isEqualTo(status);
        assertThat(merged.out()).contains("Demo.innocent: not measured");
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"loaded", "reflection", "classFile", "process"})
    void shouldFailHoweverAChangedClassIsReached(String benchmark) throws Exception {
        run(NEW_CLASSES, "1", "--affected", benchmark, ExitStatus.FAILED);
    }

    private String jar(String name, String classes, String resource) throws IOException {
        return JmhJar.write(home.resolve(name + ".jar"), BENCHMARKS, classes, Map.of("work", resource))
                .toString();
    }

    private String run(String classes, String resource, String options, String benchmarks, int status)
            throws Exception {
        return run(jar("new", classes, resource), options, benchmarks, status);
    }

    private String run(String candidate, String options, String benchmarks, int status) throws Exception {
        String command = "run %s --against %s --fail-on-regression %s -- %s -wi 1 -w 100ms -i 1 -r 150ms"
                .formatted(candidate, jar("old", OLD_CLASSES, "1"), options, benchmarks);
        try (FizeauProcess fizeau = FizeauProcess.start(home, ProcessBuilder::new, command.split(" ", -1))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(status);
            assertThat(fizeau.out()).doesNotContain("forks failed");
            return fizeau.out() + fizeau.err();
        }
    }
}
