package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.core.registry.TransportSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MultiHostRunTest {
    @Test
    void shouldRemoveHostOptionsFromCommandLine() {
        List<String> commandLine = List.of("doctor", "--hosts", "a,b", "--via=ssh", "--debug");

        assertThat(MultiHostRun.withoutHostOptions(commandLine)).containsExactly("doctor", "--debug");
    }

    @Test
    void shouldRejectABuildThatCannotRequestServersBeforeConnecting(@TempDir Path directory) throws IOException {
        Path old = directory.resolve("old.jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(old))) {
            jar.putNextEntry(new ZipEntry("io/fizeau/transports/link/LinkClient.class"));
        }
        HostsRequest request = new HostsRequest(
                List.of("localhost", "-"),
                false,
                List.of(old),
                List.of(),
                List.of(TransportSpec.parse("udp")),
                directory);

        assertThatThrownBy(() -> MultiHostRun.run(request, LaunchSettings.fromSystem(), "", client -> List.of()))
                .hasMessageContaining("old.jar is too old");
    }

    @Test
    void shouldQuoteShellMetacharacters() {
        assertThat(HostShell.quoted(List.of("a=b", "it's", "$HOME", ""))).isEqualTo("a=b 'it'\\''s' '$HOME' ''");
    }
}
