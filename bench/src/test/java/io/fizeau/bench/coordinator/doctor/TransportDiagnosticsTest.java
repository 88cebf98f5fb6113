package io.fizeau.bench.coordinator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TransportDiagnosticsTest {
    @Test
    void shouldWarnAboutLowOpenFileLimit() {
        assertThat(find("open files", OptionalLong.of(1024), Availability.available()))
                .satisfies(finding -> {
                    assertThat(finding.level()).isEqualTo(DiagnosticLevel.WARN);
                    assertThat(finding.text()).contains("1024");
                    assertThat(finding.advice()).contains("ulimit -Hn 20000");
                });
        assertThat(find("open files", OptionalLong.of(20_000), Availability.available())
                        .level())
                .isEqualTo(DiagnosticLevel.OK);
        assertThat(find("open files", OptionalLong.empty(), Availability.available())
                        .level())
                .isEqualTo(DiagnosticLevel.UNKNOWN);
    }

    @Test
    void shouldWarnAboutUnusableKeys() {
        DiagnosticFinding finding = find("keys", OptionalLong.empty(), Availability.unavailable("chmod go= keys"));

        assertThat(finding.level()).isEqualTo(DiagnosticLevel.WARN);
        assertThat(finding.advice()).isEqualTo("chmod go= keys");
    }

    @Test
    void shouldReportAvailabilityOfVirtualThreadsAndConscrypt() {
        for (String subject : List.of("virtual threads", "Conscrypt")) {
            DiagnosticFinding finding = find(subject, OptionalLong.empty(), Availability.available());

            assertThat(finding.text())
                    .startsWith(finding.level() == DiagnosticLevel.OK ? "available: " : "unavailable in ");
        }
    }

    private static DiagnosticFinding find(String subject, OptionalLong openFiles, Availability keys) {
        return TransportDiagnostics.findings(Transports.installed(), openFiles, keys).stream()
                .filter(finding -> finding.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }
}
