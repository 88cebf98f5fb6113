package io.fizeau.transports.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.impair.PathCounts;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LinkReportTest {
    private static final PathCounts ON_TIME = counts(0, 1_000_000, 90_000);

    @Test
    void shouldAcceptAccurateLink() {
        assertThat(report(ON_TIME, 0, "").verdict()).isEqualTo(LinkReport.VERDICT_OK);
    }

    @Test
    void shouldDetectBypassedLink() {
        assertThat(report(PathCounts.ZERO, 0, "").verdict()).startsWith("no packet crossed the link");
        assertThat(new LinkReport(
                                "tun",
                                "none",
                                PathCounts.ZERO,
                                PathCounts.ZERO,
                                OptionalLong.of(0),
                                "system",
                                "",
                                Map.of())
                        .verdict())
                .isEqualTo(LinkReport.VERDICT_OK);
    }

    @Test
    void shouldDetectUnscheduledLoss() {
        assertThat(report(ON_TIME, 3, "").verdict()).startsWith("3 packets were lost outside the schedule");
        assertThat(report(counts(4, 1_000_000, 0), 3, "").verdict())
                .startsWith("7 packets were lost outside the schedule");
    }

    @Test
    void shouldDetectInaccurateDelay() {
        assertThat(report(counts(0, 1_000_000, 110_000), 0, "").verdict())
                .isEqualTo("the delay to the server is off by 11 %: mean error 0.110 ms, configured delay 1.000 ms");
    }

    @Test
    void shouldNotCheckDelayOfRateLimitAlone() {
        final PathCounts late = counts(0, 11_000, 2_000);
        assertThat(new LinkReport("tun", "rate=50mbit", late, late, OptionalLong.of(0), "system", "", Map.of())
                        .verdict())
                .isEqualTo(LinkReport.VERDICT_OK);
    }

    @Test
    void shouldReportLinkErrorFirst() {
        assertThat(report(ON_TIME, 3, "it stopped").verdict()).isEqualTo("it stopped");
    }

    @Test
    void shouldNoteVerdictAndCounts() {
        assertThat(report(ON_TIME, 0, "").notes())
                .containsEntry("link", "tun")
                .containsEntry("link.verdict", "ok")
                .containsEntry("impairment", "delay=1ms")
                .containsEntry("link.toServer.seen", "1")
                .containsEntry("link.toClient.seen", "0")
                .containsEntry("link.overruns", "5");
    }

    private static LinkReport report(final PathCounts toServer, final long unscheduled, final String error) {
        return new LinkReport(
                "tun",
                "delay=1ms",
                toServer,
                PathCounts.ZERO,
                OptionalLong.of(unscheduled),
                "system",
                error,
                Map.of("overruns", "5"));
    }

    private static PathCounts counts(final long overflow, final long intendedNs, final long lateNs) {
        return new PathCounts(1, 1, 0, 0, 0, 0, overflow, 0, 0, 0, 0, 1, 0, intendedNs, lateNs, lateNs);
    }
}
