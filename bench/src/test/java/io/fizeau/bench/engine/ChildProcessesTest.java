package io.fizeau.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.HostRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ChildProcessesTest {
    @Test
    void shouldNotWaitForAZombie() throws IOException {
        HostRequirements.assumeLinux("/proc");
        Process parent = new ProcessBuilder("sh", "-c", "sleep 60 & exec sleep 60").start();
        try {
            // Unlike the shell, sleep reaps no child.
            await().until(() ->
                    Files.readString(Path.of("/proc/" + parent.pid() + "/comm")).startsWith("sleep"));
            ProcessHandle child = parent.children().findFirst().orElseThrow();
            assertThat(ChildProcesses.hasExited(child)).isFalse();

            child.destroyForcibly();

            await().until(() -> ChildProcesses.hasExited(child));
            assertThat(child.isAlive()).isTrue();
        } finally {
            parent.destroyForcibly();
        }
    }
}
