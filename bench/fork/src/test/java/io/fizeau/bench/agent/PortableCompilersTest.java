package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class PortableCompilersTest {
    @Test
    void shouldFindTheCompilerThreadsOfThisJvm() {
        PortableCompilers compilers =
                new PortableCompilers(Set.of(ProcessHandle.current().pid()));

        assertThat(compilers.totalNs())
                .isPositive()
                .isLessThan(ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElseThrow()
                        .toNanos());
        assertThat(compilers.isObservable()).isTrue();
    }

    @Test
    void shouldNotTakeUnknownThreadsForIdleCompilers() {
        PortableCompilers compilers =
                new PortableCompilers(Set.of(ProcessHandle.current().pid()), 0);

        assertThat(compilers.isObservable()).isFalse();
        assertThat(compilers.totalNs()).isPositive();
        assertThat(compilers.hasC2()).isTrue();
    }
}
