package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.cli.EchoPlugin;
import io.fizeau.bench.coordinator.progress.SweepProgress;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.simple.SimpleTransportAdapter;
import io.fizeau.results.run.TckOutcome;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TckResultsTest {
    @ParameterizedTest
    @CsvSource({
        "tcp-nio+crc32c, other,   false, false",
        "tcp-nio+crc32c, tcp-nio, false, true",
        "tcp-nio+crc32c, crc32c,  false, true",
        "tcp-nio+raft,   raft,    false, false",
        "aeron-udp,      other,   true,  true"
    })
    void shouldRequireTheTckOnlyForAUsersPluginOrOtherLibraries(
            String spec, String pluginName, boolean hasOtherLibraries, boolean isRequired) {
        assertThat(TckResults.isRequired(Transports.installed().resolve(spec), Set.of(pluginName), hasOtherLibraries))
                .isEqualTo(isRequired);
    }

    @Test
    void shouldTestAClientOnceForAllItsServers(@TempDir Path directory) {
        Transports registry = Transports.of(List.of(new SimpleTransportAdapter(new EchoPlugin())), List.of());
        List<String> tested = new ArrayList<>();
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            TckResults results = new TckResults(
                    new TckCache(directory, registry, "0123", "java"),
                    new SweepProgress(new Terminal(
                            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                            false,
                            120)),
                    shutdown,
                    (spec, onTest) -> {
                        tested.add(spec);
                        return new TckOutcome("PASSED", 1, 0, 0, "");
                    });
            for (String spec : List.of(
                    "echo?command=old", "echo?command=new", "echo?address=127.0.0.1:1", "echo?command=old&leak=true")) {
                results.getOrRun(registry.resolve(spec));
            }
        }

        assertThat(tested).containsExactly("echo?command=old", "echo?command=old&leak=true");
    }
}
