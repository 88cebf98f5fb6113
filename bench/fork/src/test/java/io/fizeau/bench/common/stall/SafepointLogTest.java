package io.fizeau.bench.common.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.namespace.SystemCommand;
import io.fizeau.transports.link.namespace.SystemCommandResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SafepointLogTest {
    @Test
    void shouldReportAPauseOnTheClockOfNanoTime(@TempDir Path parent) throws Exception {
        String option = SafepointLog.jvmOption(Files.createDirectory(parent.resolve("a b:c")));
        JvmCommand jvm = new JvmCommand("", System.getProperty("java.class.path"), "", List.of(option));

        SystemCommandResult result = SystemCommand.run(
                jvm.processBuilder(SafepointLogTest.class, List.of()).command(), "");

        assertThat(result.isSuccess()).as(result.output()).isTrue();
        assertThat(jvm.portable().options()).as("the options of another host").isEmpty();
    }

    public static void main(String[] arguments) {
        SafepointLog.drain();
        long beforeNs = System.nanoTime();
        System.gc();
        long afterNs = System.nanoTime();

        Thread.getAllStackTraces();
        Safepoints safepoints = Safepoints.decode(SafepointLog.drain().encode());
        long[] pauses = safepoints.gc().intervalsNs();

        assertThat(safepoints.other().stalledNs(afterNs, System.nanoTime())).isPositive();

        assertThat(IntStream.range(0, pauses.length / 2))
                .anyMatch(i ->
                        beforeNs < pauses[2 * i] && pauses[2 * i] < pauses[2 * i + 1] && pauses[2 * i + 1] < afterNs);
    }

    @Test
    void shouldParseOnlyThePausesOfEveryCollector() {
        assertThat(SafepointLog.parse("""
                        [5000000ns] GC(2) Phase 3: Adjust pointers 1.004ms
                        [9000000ns] GC(2) Pause Full (System.gc()) 1M->1M(365M) 4.316ms
                        [10000000ns] GC(0) Concurrent Mark 0.500ms
                        [11000000ns] GC(0) Pause Mark Start 0.009ms
                        [12000000ns] GC(1) Y: Pause Mark End 0,010ms
                        """).gc().intervalsNs())
                .containsExactly(4_684_000, 9_000_000, 10_991_000, 11_000_000, 11_990_000, 12_000_000);
    }

    @Test
    void shouldCountTheTimeToReachASafepointAndNoGcTwice() {
        Safepoints pauses = SafepointLog.parse("""
                [9000000ns] GC(2) Pause Full (System.gc()) 1M->1M(365M) 4.000ms
                [9100000ns] Safepoint "GenCollectFull", Reaching safepoint: 2000000 ns, At safepoint: 4100000 ns, Total: 6100000 ns
                [12000000ns] Safepoint "ThreadDump", At safepoint: 900000 ns, Total: 1000000 ns, Threads: 1 runnable, 11 total
                """);

        assertThat(pauses.gc().intervalsNs()).containsExactly(3_000_000, 9_000_000);
        assertThat(pauses.other().intervalsNs()).containsExactly(11_000_000, 12_000_000);
    }
}
