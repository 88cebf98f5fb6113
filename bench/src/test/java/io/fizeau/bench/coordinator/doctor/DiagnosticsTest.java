package io.fizeau.bench.coordinator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosticsTest {
    @ParameterizedTest
    @CsvSource({
        "CPUs, availableProcessors, 1, BAD",
        "CPUs, availableProcessors, 2, WARN",
        "CPUs, availableProcessors, 8, OK",
        "cgroup CPU quota, cgroupCpuMax, 150000 100000, BAD",
        "cgroup CPU quota, cgroupCpuMax, max 100000, OK",
        "hyper-threading, smt, 1, WARN",
        "turbo, turbo, on, WARN",
        "frequency governor, governor, powersave, WARN",
        "frequency governor, governor, unavailable: no such file, UNKNOWN",
        "load, loadAverage, 9.00 1 1, BAD",
        "load, loadAverage, 0.10 1 1, OK",
        "pressure, pressureCpu, some avg10=40.00 avg60=1, WARN",
        "/dev/shm, devShmFreeBytes, 67108864, WARN",
        "huge pages, transparentHugePages, always, WARN",
        "congestion control, congestionControl, bbr, WARN",
        "max receive buffer, maxReceiveBuffer, 212992, WARN",
        "max receive buffer, maxReceiveBuffer, 4194304, OK"
    })
    void shouldReportLevelAndAdvice(String subject, String key, String value, DiagnosticLevel level) {
        Map<String, String> host = new HashMap<>(Map.of("availableProcessors", "8"));
        host.put(key, value);

        DiagnosticFinding finding = find(host, subject);

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.advice().isEmpty()).isEqualTo(level.compareTo(DiagnosticLevel.WARN) < 0);
    }

    @Test
    void shouldWarnOnlyOfALoadThatItHasSeen() {
        assertThat(Diagnostics.loadWarning(0.43).orElseThrow()).contains("other processes take 43 %");
        assertThat(Diagnostics.loadWarning(0.02)).isEmpty();
        assertThat(Diagnostics.loadWarning(Double.NaN)).isEmpty();
    }

    @Test
    void shouldReportMissingValuesAsUnknown() {
        Map<String, String> host = Map.of("availableProcessors", "8", "devShmFreeBytes", "1073741824");

        assertThat(all(host))
                .filteredOn(finding -> !Set.of("CPUs", "/dev/shm").contains(finding.subject()))
                .isNotEmpty()
                .allMatch(finding -> finding.level() == DiagnosticLevel.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, OK", "1, 6, WARN", "3, 4, WARN", "60, 4, BAD"})
    void shouldRateTheStallsOfOneSecond(int count, long stallMs, DiagnosticLevel level) {
        long[] intervalsNs = new long[2 * count];
        for (int i = 0; i < count; i++) {
            intervalsNs[2 * i] = i * 10_000_000L;
            intervalsNs[2 * i + 1] = intervalsNs[2 * i] + stallMs * 1_000_000;
        }

        assertThat(Diagnostics.stallFinding(intervalsNs, 1_000_000_000).level()).isEqualTo(level);
    }

    @Test
    void shouldComputeStealFraction() {
        Diagnostics.CpuTime before = Diagnostics.CpuTime.parse("cpu  100 0 100 800 0 0 0 0 0 0\ncpu0 1");
        Diagnostics.CpuTime after = Diagnostics.CpuTime.parse("cpu  150 0 100 840 0 0 0 10 50 0\ncpu0 1");

        assertThat(after.stealFractionSince(before)).isEqualTo(0.1);
        assertThat(Diagnostics.CpuTime.parse("unavailable: none").stealFractionSince(before))
                .isNaN();
    }

    private static DiagnosticFinding find(Map<String, String> host, String subject) {
        return all(host).stream()
                .filter(finding -> finding.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    private static List<DiagnosticFinding> all(Map<String, String> host) {
        HostDiagnostics diagnostics = new HostDiagnostics(host);
        List<DiagnosticFinding> all = new ArrayList<>(diagnostics.cpus());
        all.addAll(diagnostics.load());
        all.addAll(diagnostics.memory());
        all.addAll(diagnostics.network());
        return all;
    }
}
