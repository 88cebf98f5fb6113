package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostManifestTest {
    @TempDir
    Path root;

    @Test
    void shouldReportWhyAValueIsUnavailable() {
        Map<String, String> metadata = HostManifest.read(new HostFiles(root));

        assertThat(metadata.get("clockSource"))
                .startsWith(HostFiles.UNAVAILABLE)
                .contains("current_clocksource");
        assertThat(metadata.values())
                .isNotEmpty()
                .allSatisfy(value -> assertThat(value).isNotBlank());
    }

    @Test
    void shouldIdentifyAnArmCpu() throws IOException {
        write("proc/cpuinfo", "CPU implementer\t: 0x41\nCPU part\t: 0xd05\n\n".repeat(2) + "CPU part\t: 0xd0b\n");

        assertThat(HostManifest.read(new HostFiles(root)))
                .containsEntry("cpuModel", "ARM implementer 0x41 part 0xd05 and 0xd0b");
    }

    @Test
    void shouldReadKernelFiles() throws IOException {
        write("proc/cpuinfo", "processor\t: 0\nmodel name\t: Some CPU\nflags\t\t: fpu hypervisor sse\n");
        write("proc/self/limits", "Limit   Soft Limit   Hard Limit   Units\nMax open files   1024   4096   files\n");
        write("sys/kernel/mm/transparent_hugepage/enabled", "always [madvise] never\n");
        write("sys/devices/system/cpu/intel_pstate/no_turbo", "1\n");
        write("sys/devices/system/cpu/cpu0/topology/thread_siblings_list", "0-1\n");
        write("sys/devices/system/cpu/cpu0/topology/physical_package_id", "0\n");
        write("sys/devices/system/cpu/cpu1/topology/thread_siblings_list", "0-1\n");
        write("sys/devices/system/cpu/cpu1/topology/physical_package_id", "0\n");
        write("sys/devices/system/cpu/vulnerabilities/meltdown", "Not affected\n");
        write("sys/devices/system/cpu/vulnerabilities/spectre_v2", "Mitigation: Retpolines\n");

        Map<String, String> metadata = HostManifest.read(new HostFiles(root));

        assertThat(metadata)
                .containsEntry("cpuModel", "Some CPU")
                .containsEntry("virtualMachine", "true")
                .containsEntry("limitOpenFiles", "1024")
                .containsEntry("transparentHugePages", "madvise")
                .containsEntry("turbo", "off")
                .containsEntry("cpuTopology", "package:{cpus of a core} 0:{0-1}")
                .containsEntry("cpuSockets", "1")
                .containsEntry("cpuCores", "1")
                .containsEntry("cpuThreads", "2")
                .containsEntry("mitigations", "spectre_v2: Mitigation: Retpolines");
    }

    @Test
    void shouldReadCgroupV1Limits() throws IOException {
        write("proc/self/cgroup", "5:memory:/docker/abc\n4:cpu,cpuacct:/docker/abc\n0::/\n");
        // A container sees its own group at the root.
        write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "150000\n");
        write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");

        assertThat(HostManifest.read(new HostFiles(root)))
                .containsEntry("cgroupCpuMax", "150000 100000")
                .containsEntry("cgroupMemoryMax", "max");
    }

    @Test
    void shouldUseTightestLimitOfAncestorCgroups() throws IOException {
        write("proc/self/cgroup", "0::/user.slice/bench.service\n");
        write("sys/fs/cgroup/user.slice/bench.service/cpu.max", "max 100000\n");
        write("sys/fs/cgroup/user.slice/cpu.max", "50000 100000\n");
        write("sys/fs/cgroup/user.slice/bench.service/memory.max", "1000000\n");
        write("sys/fs/cgroup/user.slice/memory.max", "max\n");

        assertThat(HostManifest.read(new HostFiles(root)))
                .containsEntry("cgroupCpuMax", "50000 100000")
                .containsEntry("cgroupMemoryMax", "1000000");
    }

    @Test
    void shouldReadThisMachine() {
        Map<String, String> metadata = HostManifest.read();

        assertThat(metadata)
                .containsKeys(
                        "kernel", "cpuModel", "congestionControl", "tcpSocketBuffers", "hostName", "offloads", "qdisc");
        // A file in /proc/sys returns data only on the first read.
        if (HostFiles.isAvailable(metadata.get("tcpReceiveBuffer"))) {
            assertThat(metadata.get("tcpReceiveBuffer").split("\\s+")).hasSize(3);
        }
    }

    private void write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
