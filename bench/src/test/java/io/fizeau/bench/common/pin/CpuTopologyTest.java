package io.fizeau.bench.common.pin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the automatic placement on synthetic sysfs trees. */
class CpuTopologyTest {
    private static final CpuSet ALL_64 = CpuSet.parse("0-63");

    @TempDir
    Path root;

    @Test
    void shouldStayOnOneSocketIfCpuNumbersAlternateBetweenSockets() {
        CpuTopology topology =
                sysfs().cores(32, 2, core -> core % 2, core -> core % 2).topology();

        CpuPlacement placement = CpuPlacement.choose("auto", "auto", ALL_64, topology);

        assertThat(placement.describe(topology)).isEqualTo("client on CPU 1, server on CPU 3; shared L3 cache");
        assertThat(placement.spareCpus(true, ALL_64, topology)).startsWith(5, 9, 13);
        assertThat(placement.spareCpus(false, ALL_64, topology)).startsWith(7, 11, 15);
    }

    @Test
    void shouldGiveAMultiThreadedServerTheNearestCoresAndKeepThemFromDriverThreads() {
        CpuTopology topology =
                sysfs().cores(32, 2, core -> core % 2, core -> core % 2).topology();

        CpuPlacement placement = CpuPlacement.choose("auto", "auto:4", ALL_64, topology);

        assertThat(placement)
                .isEqualTo(new CpuPlacement(OptionalInt.of(1), OptionalInt.of(3), 4, List.of(), List.of()));
        assertThat(placement.spareCpus(false, ALL_64, topology)).startsWith(5, 7, 9, 13, 17);
        assertThat(placement.spareCpus(true, ALL_64, topology)).startsWith(11, 15);
        assertThatThrownBy(() -> CpuPlacement.choose("auto", "auto:32", ALL_64, topology))
                .hasMessageContaining("needs more physical cores");
    }

    @Test
    void shouldPlaceTheAutomaticSideNearTheExplicitOne() {
        CpuTopology topology =
                sysfs().cores(32, 2, core -> core / 16, core -> core / 4).topology();

        assertThat(describe("53", "auto", ALL_64, topology))
                .isEqualTo("client on CPU 53, server on CPU 20; shared L3 cache");
        assertThat(describe("auto", "8", ALL_64, topology))
                .isEqualTo("client on CPU 9, server on CPU 8; shared L3 cache");
    }

    @Test
    void shouldNotCrossAnL3Boundary() {
        CpuTopology topology = sysfs().cores(8, 1, core -> 0, core -> core / 2).topology();

        assertThat(describe("auto", "auto", CpuSet.parse("0-7"), topology))
                .isEqualTo("client on CPU 2, server on CPU 3; shared L3 cache");
    }

    @Test
    void shouldNotTrustTheCachesOfAVirtualMachine() {
        CpuTopology topology = sysfs().cores(2, 1, core -> 0, core -> 0)
                .write("../../proc/cpuinfo", "flags\t\t: fpu hypervisor sse")
                .topology();

        assertThat(describe("0", "1", CpuSet.of(0, 1), topology))
                .endsWith("the hypervisor decides whether they share an L3 cache");
    }

    @Test
    void shouldReportADistanceThatTheAllowedCpusForce() {
        CpuTopology topology =
                sysfs().cores(32, 2, core -> core / 16, core -> core / 4).topology();

        assertThat(describe("auto", "auto", CpuSet.of(1, 17, 33), topology)).endsWith("different sockets");
        assertThat(describe("auto", "auto", CpuSet.of(1, 5), topology)).endsWith("different L3 caches");
        assertThat(describe("auto", "auto", CpuSet.of(1, 33), topology)).isEqualTo("no thread is pinned");
    }

    @Test
    void shouldAvoidEfficiencyCoresOnIntel() {
        CpuTopology topology = sysfs().cores(8, 1, core -> 0, core -> 0)
                .write("cpu_atom/cpus", "2-7")
                .topology();

        assertThat(describe("auto", "auto", CpuSet.parse("0-7"), topology))
                .startsWith("client on CPU 0, server on CPU 1;");
    }

    @Test
    void shouldAvoidEfficiencyCoresOnArm() {
        SyntheticSysfs sysfs = sysfs().cores(8, 1, core -> 0, core -> 0);
        IntStream.range(0, 8)
                .forEach(cpu -> sysfs.write("system/cpu/cpu" + cpu + "/cpu_capacity", cpu < 4 ? 446 : 1024));

        assertThat(describe("auto", "auto", CpuSet.parse("0-7"), sysfs.topology()))
                .startsWith("client on CPU 4, server on CPU 5;");
    }

    @Test
    void shouldPreferIsolatedCpusOnlyIfTheyAreAllowed() {
        CpuTopology topology = sysfs().cores(8, 1, core -> 0, core -> 0)
                .write("system/cpu/isolated", "6-7")
                .topology();

        assertThat(describe("auto", "auto", CpuSet.parse("0-7"), topology))
                .startsWith("client on CPU 6 (isolated), server on CPU 7 (isolated);");
        assertThat(describe("auto", "auto", CpuSet.parse("0-5"), topology))
                .startsWith("client on CPU 1, server on CPU 2;");
    }

    @ParameterizedTest
    @CsvSource({"0-19, max, 20, 2", "'0,10', max, 2, 1", "2-5, max, 4, 4", "2-9, 350000, 3, 3", "0-19, 50000, 1, 1"})
    void shouldCountPhysicalCoresOfTheFastestKindWithinTheQuota(String allowed, String quotaUs, int cpus, int cores) {
        CpuTopology topology = sysfs().cores(10, 2, core -> 0, core -> 0)
                .write("cpu_atom/cpus", "2-9,12-19")
                .write("../fs/cgroup/cpu.max", quotaUs + " 100000")
                .topology();

        assertThat(topology.cpuCount(CpuSet.parse(allowed))).isEqualTo(cpus);
        assertThat(topology.coreCount(CpuSet.parse(allowed))).isEqualTo(cores);
    }

    @Test
    void shouldPreferACoreOfAnotherSocketToAnSmtSibling() {
        CpuTopology topology =
                sysfs().cores(8, 2, core -> core / 4, core -> core / 4).topology();
        CpuSet allowed = CpuSet.parse("0-15");
        CpuPlacement placement = CpuPlacement.choose("auto", "auto", allowed, topology);

        assertThat(placement.spareCpus(true, allowed, topology)).startsWith(3, 4, 6);
        assertThat(placement.spareCpus(false, allowed, topology)).startsWith(0, 5, 7);
    }

    private SyntheticSysfs sysfs() {
        return new SyntheticSysfs(root);
    }

    private static String describe(String client, String server, CpuSet allowed, CpuTopology topology) {
        return CpuPlacement.choose(client, server, allowed, topology).describe(topology);
    }
}
