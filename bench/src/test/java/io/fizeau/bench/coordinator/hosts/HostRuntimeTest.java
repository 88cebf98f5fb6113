package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.transports.link.JvmCommand;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostRuntimeTest {
    private static final HostRuntime CLIENT = new HostRuntime(
            List.of(new RemoteJdk("", "25"), new RemoteJdk("/jdk25", "25"), new RemoteJdk("/onload", "25")),
            List.of("/c/old.jar", "/c/plugin.jar", "/c/benchmarks.jar"));
    private static final HostRuntime SERVER = new HostRuntime(
            List.of(new RemoteJdk("", "25"), new RemoteJdk("/opt/jdk25", "25"), new RemoteJdk("/onload", "25")),
            List.of("/s/old.jar", "/s/plugin.jar", "/s/benchmarks.jar"));

    @ParameterizedTest
    @CsvSource({"'', ''", "/jdk25, /opt/jdk25", "/onload, /onload"})
    void shouldUseTheNamedJavaAndTheFilesOfTheTargetHost(String onClient, String onServer) {
        JvmCommand fork = new JvmCommand(onClient, "/c/old.jar", "/c/plugin.jar", List.of("-Xmx1g"));

        assertThat(CLIENT.translate(fork, SERVER))
                .isEqualTo(new JvmCommand(onServer, "/s/old.jar", "/s/plugin.jar", List.of("-Xmx1g")));
    }

    @ParameterizedTest
    @CsvSource({
        "/tmp/jdk, /c/old.jar, ''",
        "/jdk25, /c/old.jar:/tmp/x.jar, ''",
        "/jdk25, /c/old.jar:, ''",
        "/jdk25, /c/old.jar, /c/plugin.jar::/tmp/x.jar"
    })
    void shouldRejectPathsThatAreNotPartOfTheRun(String java, String classPath, String plugins) {
        assertThatThrownBy(() -> CLIENT.translate(new JvmCommand(java, classPath, plugins, List.of()), SERVER))
                .hasMessageContaining("not in the plan");
    }
}
