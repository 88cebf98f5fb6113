package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListeningSocketsIT {
    @Test
    void shouldTellTheServerFromAProcessThatOnlyRunsBesideIt() throws IOException {
        assumeTrue(HostPlatform.isLinux(), "needs Linux");
        Process bystander = new ProcessBuilder("cat").start();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(ListeningSockets.isHeldBy(server.getLocalPort(), List.of(ProcessHandle.current())))
                    .isTrue();
            assertThat(ListeningSockets.isHeldBy(server.getLocalPort(), List.of(bystander.toHandle())))
                    .isFalse();
        } finally {
            bystander.destroy();
        }
    }
}
