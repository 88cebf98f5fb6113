package io.fizeau.bench.common.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.host.DiagnosticCommands;
import io.fizeau.core.host.HostFiles;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JvmManifestTest {
    @Test
    void shouldRecordNonDefaultFlags() {
        Map<String, String> metadata = new LinkedHashMap<>();
        JvmManifest.addFlags(
                metadata,
                "-XX:CICompilerCount=2 -XX:-UsePerfData -XX:+UseSerialGC -XX:+UseMaximumCompactionOnSystemGC -XX:OnError= \n");

        assertThat(metadata)
                .containsEntry("collector", "Serial")
                .containsEntry("flag.CICompilerCount", "2")
                .containsEntry("flag.UsePerfData", "false")
                .containsEntry("flag.UseSerialGC", "true")
                .containsEntry("flag.OnError", "");
    }

    @Test
    void shouldReportWhyFlagsAreUnavailable() {
        Map<String, String> metadata = new LinkedHashMap<>();
        JvmManifest.addFlags(metadata, "unavailable: another JVM");
        assertThat(metadata).containsEntry("flags", "unavailable: another JVM");
        assertThat(DiagnosticCommands.run("noSuchCommand")).startsWith(HostFiles.UNAVAILABLE);
    }

    @Test
    void shouldReadThisJvm() {
        assertThat(JvmManifest.read()).containsKeys("javaVersion", "collector", "heapMaxBytes", "arguments");
    }
}
