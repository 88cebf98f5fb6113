package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.core.error.TransportException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a transport is available depends on the JDK of its forks, and not on the user's default. */
@Tag("hosts")
class OtherJdkIT {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "17, 25, tcp-blocking?threads=virtual, 0, tcp-blocking?threads=virtual roundtrip",
        "17, 25, tls-nio, 0, tls-nio roundtrip",
        "25, 17, tcp-blocking, 0, tcp-blocking roundtrip",
        "25, 17, tcp-blocking?threads=virtual, 2, virtual threads need JDK 21 or later",
        "17, 17, tcp-blocking?threads=virtual, 2, virtual threads need JDK 21 or later"
    })
    void shouldAskTheJdkOfTheForks(String ofUser, String ofForks, String spec, int status, String text)
            throws Exception {
        String defaultJava = "-Dfizeau.defaultJava=" + executable(ofUser);
        String[] arguments = {
            "run", "--dry-run", "--suites", "roundtrip", "--java", executable(ofForks), "--transports", spec
        };
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                command -> {
                    command.add(1, defaultJava);
                    return new ProcessBuilder(command);
                },
                arguments)) {
            assertThat(fizeau.exitStatus()).as(fizeau::err).isEqualTo(status);
            assertThat((fizeau.out() + fizeau.err()).replaceAll("\\s+", " ")).contains(text);
        }
    }

    private static String executable(String version) {
        try {
            return JdkLocator.executable(version);
        } catch (TransportException e) {
            return abort("needs JDK 17 and 25");
        }
    }
}
