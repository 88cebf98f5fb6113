package io.fizeau.bench.coordinator.runfolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.results.run.JvmDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ForkJvmTest {
    @Test
    void shouldDeclareTheArgumentsThatTheHarnessDidNotAdd() {
        List<String> arguments = new ArrayList<>(BenchmarkJvm.STABLE_CLIENT_CODE);
        arguments.addAll(BenchmarkJvm.override(BenchmarkJvm.flags(), List.of("-XX:+UseZGC", "-Da=b")));
        arguments.add("-Dfizeau.link=link");
        Map<String, String> metadata = new HashMap<>();

        ForkJvm.addArguments(metadata, arguments);

        assertThat(JvmDescription.of(metadata).options()).containsExactly("-XX:+UseZGC", "-Da=b");
        assertThat(metadata).containsEntry("arguments", String.join(" ", arguments));
    }

    @Test
    void shouldListTheFlagsThatTheEnvironmentSets() {
        Map<String, String> metadata = new HashMap<>();

        ForkJvm.addFlags(
                metadata,
                List.of(
                        "  intx TieredStopAtLevel  = 1  {product} {environment}",
                        "  bool UseSerialGC  = true  {product} {command line}"));

        assertThat(metadata).containsEntry(JvmDescription.ENVIRONMENT_KEY, "TieredStopAtLevel=1");
    }
}
