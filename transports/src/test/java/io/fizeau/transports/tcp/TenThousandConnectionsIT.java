package io.fizeau.transports.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.fizeau.transports.EchoServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests one node and thread with ten thousand peers. The clients run in another process because of the file descriptor
 * limit.
 */
@Tag("alone")
@Timeout(180)
@Tag("release")
class TenThousandConnectionsIT {
    private static final int CONNECTIONS = 10_000;
    private static final int ROUNDS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int OTHER_FILES = 500;

    @BeforeAll
    static void assumeEnoughFileDescriptors() {
        final long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        assumeTrue(
                limit >= CONNECTIONS + OTHER_FILES,
                () -> "the open file limit is " + limit + ": raise it with ulimit -n " + (CONNECTIONS + OTHER_FILES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "uds"})
    void shouldServeAllConnectionsOnOneThreadAndReleaseThem(final String spec)
            throws IOException, InterruptedException {
        try (EchoServer server = new EchoServer(spec)) {
            final Process clients = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                            "-cp",
                            System.getProperty("java.class.path"),
                            ManyClients.class.getName(),
                            spec,
                            server.address().text(),
                            Integer.toString(CONNECTIONS),
                            Integer.toString(ROUNDS))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (BufferedReader out = new BufferedReader(new InputStreamReader(clients.getInputStream(), UTF_8))) {
                assertThat(out.readLine())
                        .isEqualTo("open " + CONNECTIONS + " answers " + CONNECTIONS * ROUNDS + " wrong 0 closed 0");
                assertThat(server.listener().acceptedCount()).isEqualTo(CONNECTIONS);
                assertThat(server.closeReasons()).isEmpty();
                clients.destroyForcibly();
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> server.closeReasons().size() == CONNECTIONS);
            } finally {
                clients.destroyForcibly();
            }
            assertThat(clients.waitFor()).isNotZero();
            assertThat(server.errors()).isEmpty();
        }
    }
}
