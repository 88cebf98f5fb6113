package io.fizeau.bench.common.pin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CPU lists on a host with two sockets of 32 cores, SMT, and eight isolated cores on each socket. */
class CpuListTest {
    private static final CpuSet ISOLATED = CpuSet.parse("8-15,40-47,72-79,104-111");
    private static final CpuSet LOGIN = CpuSet.parse("0-7,16-39,48-71,80-103,112-127");

    @TempDir
    private static Path root;

    private static CpuTopology topology;

    @BeforeAll
    static void describeHost() {
        topology = new SyntheticSysfs(root)
                .cores(64, 2, core -> core / 32, core -> core / 32)
                .write("system/cpu/isolated", ISOLATED)
                .write("../class/net/eth0/device/numa_node", 0)
                .write("../class/net/eth1/device/numa_node", 1)
                .write("../class/net/bond0/lower_eth1/device/numa_node", 1)
                .write("../class/net/veth0/mtu", 1500)
                .write("../../proc/net/route", """
                        Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT
                        eth0 0002000A 00000000 0001 0 0 0 00FFFFFF 0 0 0
                        eth1 00000000 0101000A 0003 0 0 0 00000000 0 0 0
                        """)
                .topology();
    }

    private static ProcessCpus server(String clientCpu, String serverCpu) {
        return CpuPlacement.choose(clientCpu, serverCpu, LOGIN, topology).ofServer(LOGIN, false, topology);
    }

    @Test
    void shouldGiveTheListedCpusToTheMeasuringThreadAndThenToTheTransportInOrder() {
        ProcessCpus cpus = server("none", "47+40-42");
        PinnedThreads threads = cpus.newThreads("server", false);
        NodeContext context = new NodeContext("server", threads, error -> {});
        for (ThreadRole role : List.of(
                new ThreadRole("sender", ThreadRoleKind.DRIVER, true),
                new ThreadRole("receiver", ThreadRoleKind.DRIVER, true),
                new ThreadRole("conductor", ThreadRoleKind.HOUSEKEEPING, false),
                ThreadRole.worker("surplus"))) {
            context.threads(role).newThread(() -> {});
        }

        assertThat(cpus.cpu()).hasValue(47);
        assertThat(threads.nodeThreads())
                .map(thread -> thread.role().name() + ' ' + thread.cpus())
                .containsExactlyInAnyOrder("sender 40", "receiver 41", "conductor 42", "surplus " + LOGIN);
    }

    @ParameterizedTest
    @CsvSource({"40-41, 41", "40, '0-7,16-39,48-71,80-103,112-127'"})
    void shouldPinTheWorkersOfALibraryOnlyToListedCpus(String list, String expected) {
        PinnedThreads threads = server("none", list).newThreads("server", false);
        threads.newThread(() -> {});

        assertThat(threads.nodeThreads())
                .singleElement()
                .extracting(NodeThread::cpus)
                .hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({"40-43, false, 40, 3", "40-43:2, false, 40-41, 2", "40-43, true, 40-43, 0"})
    void shouldGiveTheWorkersTheFirstCpusOfTheList(String list, boolean isProgram, String workers, int spareCount) {
        ProcessCpus cpus = CpuPlacement.choose("none", list, LOGIN, topology).ofServer(LOGIN, isProgram, topology);

        assertThat(cpus.workerCpus()).hasToString(workers);
        assertThat(cpus.spareCpus()).hasSize(spareCount);
    }

    @ParameterizedTest
    @CsvSource({"auto, auto, ''", "none, auto:8, ''", "auto, 40, 40", "auto, 40:4, 40", "8-9, auto, 8-9"})
    void shouldNeverTakeAnIsolatedCpuUnasked(String clientCpu, String serverCpu, String named) {
        CpuPlacement placement = CpuPlacement.choose(clientCpu, serverCpu, LOGIN, topology);
        CpuSet used = CpuSet.of(IntStream.concat(placement.client().stream(), placement.server().stream())
                        .toArray())
                .with(placement.spareCpus(true, LOGIN, topology))
                .with(placement.spareCpus(false, LOGIN, topology));

        assertThat(IntStream.of(used.toArray()).filter(ISOLATED::contains).toArray())
                .isEqualTo(CpuSet.parse(named).toArray());
    }

    @Test
    void shouldKeepTheAutomaticSideOffTheCoresOfTheOtherSidesList() {
        CpuPlacement placement = CpuPlacement.choose("auto", "32-35", LOGIN, topology);

        assertThat(placement.client()).hasValue(36);
        assertThat(placement.spareCpus(true, LOGIN, topology))
                .startsWith(37, 38, 39)
                .doesNotContain(32, 33, 34, 35);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "auto | 127-128 | CPU 128 is not among the CPUs that this process may use",
                "8-11 | 11-14 | overlap on one host",
                "auto | 43-40 | in ascending ranges",
                "auto | 40-42+41 | each CPU once",
                "auto | 40,42 | a list such as 4-7 or 4+6",
                "auto | 40-41:3 | gives the workers 3 CPUs, but lists 2",
                "8-9:2 | auto | clientCpu=8-9:2 must be"
            })
    void shouldRejectAnInvalidList(String clientCpu, String serverCpu, String message) {
        assertThatThrownBy(() -> server(clientCpu, serverCpu)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "eth0 | 8-15 on NUMA node 0, like eth0",
                "eth1 | 40-47 on NUMA node 1, like eth1",
                "'' | 40-47 on NUMA node 1, like eth1",
                "bond0 | 40-47 on NUMA node 1, like bond0",
                "veth0 | 8-15 on NUMA node 0; the NUMA node of veth0 is unknown"
            })
    void shouldRecommendOneIsolatedCpuOfEachCoreNearTheNic(String nic, String expected) {
        assertThat(IsolatedCpus.near(nic, new HostFiles(root)).orElseThrow().describe())
                .isEqualTo(expected);
    }

    @Test
    void shouldRecommendListsForOneSideAndForBoth() {
        assertThat(IsolatedCpus.near("eth1", new HostFiles(root)).orElseThrow().parameters())
                .isEqualTo("-p serverCpu=40-43 or -p clientCpu=40-43 across hosts;"
                        + " -p clientCpu=40-43 -p serverCpu=44-47 on this host alone");
    }
}
