package io.fizeau.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostMemoryTest {
    @TempDir
    Path root;

    @Test
    void shouldUseTheTightestLimitOfHostAndCgroups() throws IOException {
        HostMemory memory = new HostMemory(new HostFiles(root));
        assertThat(memory.availableBytes()).isEqualTo(Long.MAX_VALUE);

        write("proc/meminfo", "MemTotal: 90 kB\nMemAvailable:   8 kB\n");
        assertThat(memory.availableBytes()).isEqualTo(8192);

        write("proc/self/cgroup", "0::/pod/job\n");
        write("sys/fs/cgroup/pod/job/memory.max", "max\n");
        write("sys/fs/cgroup/pod/memory.max", "5000\n");
        write("sys/fs/cgroup/pod/memory.current", "4000\n");
        write("sys/fs/cgroup/pod/memory.stat", "active_file 7\ninactive_file 500\n");
        assertThat(memory.availableBytes()).isEqualTo(1500);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }
}
