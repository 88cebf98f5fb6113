package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("release")
class SockperfIT {
    @Test
    void shouldMeasureAndLeaveNoProcess(@TempDir final Path directory) throws IOException {
        final Optional<Path> installed = SystemCommand.find("sockperf");
        assumeTrue(installed.isPresent(), "sockperf is not installed");
        // A unique path identifies the processes even if they are orphaned.
        // The wrapper makes sockperf block, because spinning yields too few samples on a busy machine.
        final Path program = Files.writeString(
                directory.resolve("sockperf"),
                "#!/bin/bash\nexec -a \"$0\" " + installed.orElseThrow() + " ${@/--nonblocked}\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        final Sockperf sockperf =
                new Sockperf(program, CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed()));

        assertThat(sockperf.medianRttUs(SockperfProtocol.TCP, 32, Duration.ofSeconds(2)))
                .isPositive();
        assertThatThrownBy(() -> sockperf.medianRttUs(SockperfProtocol.UDP, 1, Duration.ofSeconds(1)))
                .isInstanceOf(TransportException.class);

        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
                .noneMatch(line -> line.contains(program.toString()));
    }

    @Test
    void shouldTolerateAnOutlierButNotAFactorOfTwo() {
        assertThat(SockperfCrossCheckIT.evaluate("p50", new double[] {8, 16, 16}, new double[] {8, 8, 15})
                        .verdict())
                .isEqualTo(KnownAnswerVerdict.OK);
        assertThat(SockperfCrossCheckIT.evaluate("p50", new double[] {8, 16, 16}, new double[] {7, 8, 9})
                        .verdict())
                .isEqualTo(KnownAnswerVerdict.FAILED);
        assertThat(SockperfCrossCheckIT.evaluate("p50", new double[] {8, 16, 16}, new double[] {4, 8, 15})
                        .verdict())
                .isEqualTo(KnownAnswerVerdict.HOST_TOO_NOISY);
    }

    @Test
    void shouldParseTheMedian() {
        assertThat(Sockperf.parseMedianUs(
                        "sockperf: ---> percentile 75.000 =    9.100\nsockperf: ---> percentile 50.000 =    8.250\n"))
                .isEqualTo(8.25);
    }
}
