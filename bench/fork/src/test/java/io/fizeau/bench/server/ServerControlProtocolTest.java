package io.fizeau.bench.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class ServerControlProtocolTest {
    @Test
    void shouldRespondToCommandsButNotToHeartbeats() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ServerThread server = ServerThread.start(
                Transports.installed().resolve("tcp-nio"), HostPort.loopback(), ServerSettings.unpinned())) {
            ServerControlProtocol.serve(
                    server,
                    new ByteArrayInputStream("\npauses\n\n\nnotes\n".getBytes(UTF_8)),
                    new PrintStream(out, true, UTF_8));
        }

        assertThat(out.toString(UTF_8).lines().map(line -> line.split(" ", -1)[1]))
                .endsWith("ready", "pauses", "notes");
    }
}
