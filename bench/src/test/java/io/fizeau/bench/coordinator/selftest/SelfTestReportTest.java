package io.fizeau.bench.coordinator.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SelfTestReportTest {
    private static final SelfTestOutcome PASSED =
            Expectation.within(80, 3, "ms").evaluate("stall", "open p90", 80.5, "unseen");
    private static final SelfTestOutcome FAILED =
            Expectation.within(188, 3, "ms").evaluate("stall", "open p99", 250, "why");
    private static final SelfTestOutcome SKIPPED = SelfTestOutcome.skipped("clock", "loop in C", "no C compiler");

    @Test
    void shouldPrintTableFollowedByNotes() {
        final SelfTestReport report = new SelfTestReport(Map.of("java", "17"), List.of(PASSED, FAILED, SKIPPED));
        assertThat(report.text()).isEqualTo("""
            experiment             expected  tolerance  measured  verdict
            stall       open p90   80 ms     +-3 ms     80.5 ms   OK
                        open p99   188 ms    +-3 ms     250 ms    FAILED
            clock       loop in C                                 SKIPPED

            FAILED stall, open p99: why
            SKIPPED clock, loop in C: no C compiler
            java: 17
            1 OK, 1 FAILED, 1 SKIPPED.
            """);
        assertThat(report.isOk()).isFalse();
    }

    @Test
    void shouldMergeIdenticalNotes() {
        final SelfTestOutcome other = Expectation.within(198.8, 3, "ms").evaluate("stall", "open p99.9", 250, "why");
        assertThat(new SelfTestReport(Map.of(), List.of(FAILED, other)).text())
                .contains("\nFAILED stall, open p99; open p99.9: why\n")
                .containsOnlyOnce("why");
    }

    @Test
    void shouldPassWithUndeterminedOutcome() {
        final SelfTestReport report =
                new SelfTestReport(Map.of(), List.of(PASSED, FAILED.asUndetermined("the host stopped the server")));
        assertThat(report.isOk()).isTrue();
        assertThat(report.text())
                .contains("UNDETERMINED stall, open p99: why; the host stopped the server")
                .endsWith(
                        "1 OK, 0 FAILED, 1 UNDETERMINED, 0 SKIPPED. Undetermined results need a quieter machine: repeat each"
                                + " with --only NAME.\n");
    }

    @Test
    void shouldPassWithoutFailedOutcome() {
        final SelfTestReport report = new SelfTestReport(Map.of(), List.of(PASSED, SKIPPED));
        assertThat(report.isOk()).isTrue();
        assertThat(report.text()).endsWith("The self-test passed: 1 OK, 0 FAILED, 1 SKIPPED.\n");
    }

    @Test
    void shouldFailIfSelfTestEndsWithError() {
        assertThat(new SelfTestReport(Map.of(), List.of(SelfTestOutcome.failed("burn", "a fork failed"))).isOk())
                .isFalse();
    }

    @Test
    void shouldWriteFullPrecisionJson() throws Exception {
        final SelfTestReport report = new SelfTestReport(
                Map.of("java", "17"),
                List.of(
                        PASSED,
                        SKIPPED,
                        SelfTestOutcome.categorical("spinners", "verdict", "INVALID", "VALID", false, ""),
                        new Expectation("at most 5 %", 5, Double.NEGATIVE_INFINITY, 5, "%", "")
                                .evaluate("e", "share", 4, "")));
        final JsonNode json = new ObjectMapper().readTree(report.json());
        assertThat(json.get("schema").asText()).isEqualTo("fizeau.selftest/1");
        assertThat(json.get("ok").asBoolean()).isFalse();
        assertThat(json.get("machine").get("java").asText()).isEqualTo("17");
        final JsonNode values = json.get("outcomes").get(0).get("values");
        assertThat(values.get("low").asDouble()).isEqualTo(77);
        assertThat(values.get("high").asDouble()).isEqualTo(83);
        assertThat(values.get("measured").asDouble()).isEqualTo(80.5);
        assertThat(json.get("outcomes").get(0).get("note").asText()).isEqualTo("unseen");
        assertThat(json.get("outcomes").get(1).has("values")).isFalse();
        assertThat(json.get("outcomes").get(2).get("verdict").asText()).isEqualTo("FAILED");
        assertThat(json.get("outcomes").get(3).get("values").get("low").isNull())
                .isTrue();
    }
}
