package io.fizeau.transports.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.TckReport;
import io.fizeau.core.tck.TckRunner;
import io.fizeau.core.tck.TckTestStatus;
import io.fizeau.core.transport.Layer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that the TCK fails a transport that does not detect a killed peer. This needs a second process. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Tag("release")
final class TckDetectsMissedPeerDeathIT {
    private static final String KILL_TEST = "shouldNoticeThatThePeerWasKilled";

    @Test
    void shouldFailTransportThatMissesKilledPeer(@TempDir final Path plugin) throws IOException {
        final Path services = Files.createDirectories(plugin.resolve("META-INF/services"));
        Files.writeString(services.resolve(Layer.class.getName()), CloseSuppressingLayer.class.getName() + '\n');
        final ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {plugin.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(loader); // the peer JVM gets its jars from this loader

            final TckReport report = run("tcp-nio+deaf", Transports.load(loader));

            assertThat(report.results()).singleElement().satisfies(outcome -> {
                assertThat(outcome.status()).isEqualTo(TckTestStatus.FAILED);
                assertThat(outcome.reason()).contains("timed out after", "onClosed on the", "was killed");
            });
            assertThat(run("tcp-nio", Transports.load(loader)).isPassed()).isTrue();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static TckReport run(final String spec, final Transports transports) {
        return TckRunner.run(spec, transports, KILL_TEST, Duration.ofSeconds(3), outcome -> {});
    }
}
