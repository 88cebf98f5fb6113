package io.fizeau.bench.common.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JvmExitTest {
    private static final String OPTIONS = "# VM options: -Xmx64m -XX:+ExitOnOutOfMemoryError";
    private static final String WARNING = "WARNING: sun.misc.Unsafe::objectFieldOffset will be removed";
    private static final String FRAME = "\tat org.openjdk.jmh.runner.Runner.doFork(Runner.java:773)";

    @Test
    void shouldNameTheOutOfMemoryError() {
        String error = "Iteration   1: Terminating due to java.lang.OutOfMemoryError: Java heap space";

        assertThat(JvmExit.describe(3, List.of(OPTIONS, error, WARNING, FRAME)))
                .isEqualTo("exit status 3: java.lang.OutOfMemoryError: Java heap space");
    }

    @Test
    void shouldNameOnlyTheSignalOfAKilledJvm() {
        List<String> output = List.of("an earlier error", WARNING);

        assertThat(JvmExit.describe(137, output)).isEqualTo("exit status 137 (SIGKILL)");
        assertThat(JvmExit.describe(138, output)).isEqualTo("exit status 138 (signal 10)");
    }

    @Test
    void shouldNameTheCauseOfACrash() {
        List<String> report = List.of(
                "# A fatal error has been detected by the Java Runtime Environment:",
                "#",
                "#  SIGSEGV (0xb) at pc=0x00007f01, pid=7, tid=8");

        assertThat(JvmExit.describe(134, report)).isEqualTo("exit status 134 (SIGABRT): SIGSEGV (0xb)");
    }

    @Test
    void shouldNameWhyAJvmDidNotStart() {
        assertThat(JvmExit.describe(1, List.of(WARNING, "Error occurred during initialization of VM", "Too small")))
                .startsWith("exit status 1: Error occurred during initialization of VM: Too small");
    }

    @Test
    void shouldBlameNoWarningOrFrame() {
        assertThat(JvmExit.describe(9, List.of(OPTIONS, "Picked up _JAVA_OPTIONS: -ea", WARNING, FRAME)))
                .isEqualTo("exit status 9");
    }
}
