package io.fizeau.bench.common.pin;

import static io.fizeau.bench.HostRequirements.assumeLinux;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverCpusTest {
    private static final ThreadRole SENDER = new ThreadRole("sender", ThreadRoleKind.DRIVER, true);
    private static final ThreadRole CONDUCTOR = new ThreadRole("conductor", ThreadRoleKind.HOUSEKEEPING, false);
    private static final CpuSet EIGHT = CpuSet.parse("0-7");

    @Test
    void shouldAssignDisjointCpusAndUseSmtSiblingsLast(@TempDir Path root) {
        final CpuPlacement placement = new CpuPlacement(OptionalInt.of(1), OptionalInt.of(2));
        final CpuTopology unknown = new SyntheticSysfs(root.resolve("empty")).topology();
        final CpuTopology smt =
                new SyntheticSysfs(root).cores(4, 2, core -> 0, core -> 0).topology();

        assertThat(placement.spareCpus(true, EIGHT, unknown)).containsExactly(3, 5, 7);
        assertThat(placement.spareCpus(false, EIGHT, unknown)).containsExactly(4, 6, 0);
        assertThat(placement.spareCpus(true, EIGHT, smt)).containsExactly(3, 4, 5);
        assertThat(placement.spareCpus(false, EIGHT, smt)).containsExactly(0, 7, 6);
    }

    @Test
    void shouldNeverPinTwoDriverThreadsToOneCpu() {
        final DriverCpus cpus = new DriverCpus(List.of(3, 5, 7), EIGHT);

        assertThat(Stream.of(CONDUCTOR, SENDER, SENDER, SENDER).map(cpus::acquire))
                .containsExactly(CpuSet.of(7), CpuSet.of(3), CpuSet.of(5), EIGHT);
    }

    @Test
    void shouldPinADriverThreadAndReuseItsCpuWhenItEnds() throws InterruptedException {
        final CpuSet allowed = CpuAffinity.allowed();
        assumeLinux("CPU affinity");
        assumeTrue(CpuAffinity.allowed().size() > 1, "needs two CPUs");
        final int spare = allowed.get(1);
        final NodeContext context = new NodeContext(
                "test",
                new PinnedThreads("test", CpuSet.of(allowed.get(0)), new DriverCpus(List.of(spare), allowed)),
                error -> {});
        final List<CpuSet> affinities = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            final Thread thread = context.threads(SENDER)
                    .newThread(() -> affinities.add(CpuSet.parse(
                            HostFiles.ofThisHost().readField("/proc/thread-self/status", "Cpus_allowed_list"))));
            thread.start();
            thread.join();
        }

        assertThat(affinities).containsExactly(CpuSet.of(spare), CpuSet.of(spare));
    }
}
