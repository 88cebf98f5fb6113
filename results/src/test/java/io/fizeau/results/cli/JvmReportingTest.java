package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fizeau.results.RunFolderBuilder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class JvmReportingTest {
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

    private String run(String name, String version, String collector, String options) {
        RunFolderBuilder run = new RunFolderBuilder(temp.resolve(name))
                .transport("tcp-nio", "spinning")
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
