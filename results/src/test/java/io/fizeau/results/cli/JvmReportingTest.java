package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

class JvmReportingTest {
    private static final String C1 = "-XX:TieredStopAtLevel=1";

    @TempDir
    private Path temp;

    @Test
    void shouldPrintGcTotalsIfVariantsDifferInTheirJvm() {
        RunFolderBuilder run = new RunFolderBuilder(temp).transport("tcp-nio", "spinning");
        for (String collector : new String[] {"G1", "Z"}) {
            run.useVariant("v" + collector, "-XX:+Use" + collector + "GC");
            double count = collector.equals("Z") ? 3 : 1;
            for (int round = 0; round < 2; round++) {
                run.customMetrics(
                        round,
                        "ThroughputBenchmark.oneWay",
                        Map.of("transport", "tcp-nio", "messageBytes", "32"),
                        1e6,
                        Map.of(
                                "client:gc.count",
                                count,
                                "client:gc.time",
                                10 * count,
                                "client:safepoint.time",
                                2.0,
                                "server:gc.count",
                                0.0));
            }
        }
        ((ObjectNode) run.manifest().at("/variants/1/jvm")).put("collector", "Z");
        assertThat(output(new ShowCommand(), run.write().toString()))
                .as("what only one variant has reported is no difference")
                .doesNotContain("vZ: ZGC,");
        ((ObjectNode) run.manifest().at("/variants/0/jvm")).put("collector", "G1");

        assertThat(output(new ShowCommand(), run.write().toString()))
                .contains("vG1 (2 forks): client 2 GCs in 20.0 ms, safepoints 4.00 ms; server 0 GCs")
                .contains("vZ (2 forks): client 6 GCs in 60.0 ms", "vZ: ZGC,", "count concurrent cycles");
    }

    @Test
    void shouldPrintJvmOptionsOtherThanTheDefaults() {
        String zgc = run("zgc", "21.0.2", "Z", "-XX:+UseZGC");

        assertThat(output(new ShowCommand(), zgc)).contains("JDK 21.0.2, ZGC, -XX:+UseZGC, loopback");
    }

    @Test
    void shouldAttributeOptionsToTheirRowsWhicheverRanFirst() {
        for (boolean isOneWayFirst : new boolean[] {true, false}) {
            String run = twoSuites("run" + isOneWayFirst, isOneWayFirst, "Serial heap 64m", C1, C1);

            assertThat(output(new ShowCommand(), run)).contains("JDK 17.0.15, Serial GC, -Da=1, loopback");
            assertThat(output(new ShowCommand(), run, "--full"))
                    .contains("jvm JDK 17.0.15, Serial GC, -Da=1 own jvm roundtrip: heap 512m throughput: heap 64m, "
                            + C1 + " when");
        }
    }

    @Test
    void shouldNotPrintTheCollectorOfSomeRowsAsThatOfTheRun() {
        for (boolean isOneWayFirst : new boolean[] {true, false}) {
            String run = twoSuites("run" + isOneWayFirst, isOneWayFirst, "G1 heap 512m", C1, "-Xint");

            assertThat(output(new ShowCommand(), run)).contains("JDK 17.0.15, -Da=1, loopback");
            assertThat(output(new ShowCommand(), run, "--full"))
                    .contains("roundtrip: Serial GC throughput: G1, " + C1 + "; server G1, -Xint");
        }
    }

    @Test
    void shouldFindNoDifferenceIfOnlyTheOrderOfTheSuitesDiffers() throws IOException {
        assertThat(differences(
                        twoSuites("a", true, "G1 heap 64m", C1, C1), twoSuites("b", false, "G1 heap 64m", C1, C1)))
                .isEmpty();
    }

    @Test
    void shouldNameTheRowsWhoseJvmDiffers() throws IOException {
        assertThat(differences(
                        twoSuites("a", true, "Serial heap 512m", C1, C1),
                        twoSuites("b", false, "ZGC heap 64m", "-XX:+UseZGC", "-Xint")))
                .containsExactly(
                        "jvm.collector (throughput): Serial GC -> ZGC",
                        "jvm.maxHeap (throughput): 512m -> 64m",
                        "jvm.options (throughput): " + C1 + " -> -XX:+UseZGC",
                        "server.options (throughput): " + C1 + " -> -Xint");
    }

    @Test
    void shouldCompareTheJvmsOfPlainJmhFiles() throws IOException {
        String base = twoSuites("a", true, "G1 heap 64m", C1, C1);
        String candidate = twoSuites("b", true, "G1 heap 64m", "-Xint", C1);

        assertThat(differences(base + "/jmh/000.json", candidate + "/jmh/000.json"))
                .containsExactly("jvm.options: " + C1 + " -> -Xint");
    }

    /** Writes a run whose suite {@code throughput} has its own JVM, and whose manifest describes only the first fork. */
    private String twoSuites(String name, boolean isOneWayFirst, String ownJvm, String ownOption, String serverOption) {
        RunFolderBuilder run = new RunFolderBuilder(temp.resolve(name)).transport("tcp-nio", "spinning");
        double score = 8000 + Math.floorMod(name.hashCode(), 100);
        for (boolean isOneWay : new boolean[] {isOneWayFirst, !isOneWayFirst}) {
            String jvm = isOneWay ? ownJvm : "Serial heap 512m";
            String options = isOneWay ? "-Da=1 " + ownOption : "-Da=1";
            run.useJvmArgs((options + " -Dfizeau.link=/dev/shm/" + name).split(" ", -1));
            if (isOneWay) {
                run.customMetrics(0, RunFolderBuilder.ONE_WAY, Map.of("transport", "tcp-nio"), score, Map.of());
            } else {
                run.closed(0, "tcp-nio", score);
            }
            run.note("clientJvm", "17.0.15 " + jvm)
                    .note("serverJvm", "17.0.15 " + jvm)
                    .note("serverJvmArgs", isOneWay ? "-Da=1 " + serverOption : "-Da=1");
            if (isOneWay == isOneWayFirst) {
                run.manifest()
                        .put("label", name)
                        .withObject("/jvm")
                        .put("collector", jvm.split(" ", -1)[0])
                        .put("flag.TieredStopAtLevel", isOneWay ? "1" : "4")
                        .put("arguments", options)
                        .put("nonDefaultArguments", options);
            }
        }
        return run.write().toString();
    }

    private static List<String> differences(String base, String candidate) throws IOException {
        return Json.MAPPER
                .readTree(output(new CompareCommand(), base, candidate, "--format", "JSON"))
                .required("differences")
                .valueStream()
                .map(each ->
                        each.path("field").asString() + ": " + each.path("base").asString() + " -> "
                                + each.path("candidate").asString())
                .toList();
    }

    private String run(String name, String version, String collector, String options) {
        RunFolderBuilder run = new RunFolderBuilder(temp.resolve(name))
                .transport("tcp-nio", "spinning")
                .useJvmArgs("-Xms512m", "-Xmx512m", options)
                .closed(0, "tcp-nio", 8000);
        run.manifest()
                .put("label", name)
                .putObject("jvm")
                .put("javaVersion", version)
                .put("collector", collector)
                .put("arguments", "-Xms512m -Xmx512m " + options)
                .put("nonDefaultArguments", options);
        return run.write().toString();
    }

    private static String output(Object command, String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);
        new CommandLine(command).setOut(writer).setErr(writer).execute(arguments);
        return text.toString().replaceAll("\\s+", " ");
    }
}
