package io.fizeau.bench.coordinator.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.impair.PathCounts;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The module of the link emulators cannot use {@link Notes}, so the compiler does not check their names. */
class LinkNotesTest {
    @Test
    void shouldReportUnderTheNamesThatTheValidityRulesRead() {
        LinkReport report = new LinkReport(
                "tun",
                "delay=1ms",
                PathCounts.ZERO,
                PathCounts.ZERO,
                OptionalLong.empty(),
                "",
                "broken",
                Map.of(LinkReport.RECEIVER_OVERRUNS, "5"));

        assertThat(Note.decode(report.notes()))
                .containsEntry(Notes.LINK, "tun")
                .containsEntry(Notes.IMPAIRMENT, "delay=1ms")
                .containsEntry(Notes.LINK_STATUS, "FAILED")
                .containsEntry(Notes.LINK_VERDICT, "broken")
                .containsEntry(Notes.LINK_RECEIVER_OVERRUNS, "5");
    }
}
