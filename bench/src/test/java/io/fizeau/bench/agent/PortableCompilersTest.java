package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PortableCompilersTest {
    @Test
    void shouldFindTheCompilerThreadsOfThisJvm() {
        PortableCompilers compilers =
                new PortableCompilers(List.of(ProcessHandle.current().pid()));

        assertThat(compilers.totalNs())
                .isPositive()
                .isLessThan(ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElseThrow()
                        .toNanos());
        assertThat(compilers.isObservable()).isTrue();
    }
}
