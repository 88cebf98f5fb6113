package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.results.cli.ExitStatus;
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
            The self-test failed: 1 OK, 1 FAILED, 1 SKIPPED.
            """);
        assertThat(report.exitStatus()).isEqualTo(ExitStatus.FAILED);
    }

    @Test
    void shouldMergeIdenticalNotes() {
        final SelfTestOutcome other = Expectation.within(198.8, 3, "ms").evaluate("stall", "open p99.9", 250, "why");
        assertThat(new SelfTestReport(Map.of(), List.of(FAILED, other)).text())
                .contains("\nFAILED stall, open p99; open p99.9: why\n")
                .containsOnlyOnce("why");
    }

    @Test
    void shouldNotPassIfTheHostWasTooNoisy() {
        final SelfTestReport report = new SelfTestReport(
                Map.of(), List.of(PASSED, FAILED.withVerdict(SelfTestVerdict.HOST_TOO_NOISY, "stalls")));
        assertThat(report.exitStatus()).isEqualTo(ExitStatus.INVALID);
        assertThat(report.text())
                .contains("HOST TOO NOISY stall, open p99: why; stalls")
                .contains("The self-test is undecided: 1 OK, 0 FAILED, 1 HOST TOO NOISY, 0 SKIPPED.");
    }

    @Test
    void shouldPassWithoutFailedOutcome() {
        final SelfTestReport report = new SelfTestReport(Map.of(), List.of(PASSED, SKIPPED));
        assertThat(report.exitStatus()).isZero();
        assertThat(report.text()).endsWith("The self-test passed: 1 OK, 0 FAILED, 1 SKIPPED.\n");
    }

    @Test
    void shouldFailIfSelfTestEndsWithError() {
        assertThat(new SelfTestReport(Map.of(), List.of(SelfTestOutcome.failed("burn", "a fork failed"))).exitStatus())
                .isEqualTo(ExitStatus.FAILED);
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
