package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands as on a system without {@code /proc}, such as macOS. */
@Tag("release")
class PortablePlatformIT {
    @TempDir
    Path home;

    @Test
    void shouldMeasureWithKeysAndUnixSocketsAndClaimNoStallDetection() throws Exception {
        String out = run("run --suites roundtrip --sizes 32 --transports tcp-nio,tls-nio,uds --rounds 1"
                + " -- -wi 1 -w 100ms -i 1 -r 100ms");

        assertThat(out)
                .contains("threads not pinned")
                .doesNotContain("host stalls: ", "FAILED")
                .containsPattern("(?m)^  tls-nio .* [um]s ")
                .containsPattern("(?m)^  uds .* [um]s ");
    }

    @Test
    void shouldNotReportUnknownPropertiesAsOk() throws Exception {
        String out = run("doctor");

        assertThat(out).containsPattern("(?m)^UNKNOWN +steal").doesNotContainPattern("(?m)^OK .*unknown$");
    }

    private String run(String commandLine) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                command -> {
                    ProcessBuilder builder = new ProcessBuilder(command);
                    builder.environment().put(HostPlatform.VARIABLE, "portable");
                    builder.environment()
                            .put("FIZEAU_KEYS", home.resolve("keys").toString());
                    return builder;
                },
                commandLine.split(" "))) {
            // doctor exits with 1 on a busy host.
            assertThat(fizeau.exitStatus())
                    .as(fizeau.out() + fizeau.err())
                    .isLessThanOrEqualTo(commandLine.equals("doctor") ? 1 : 0);
            return fizeau.out();
        }
    }
}
