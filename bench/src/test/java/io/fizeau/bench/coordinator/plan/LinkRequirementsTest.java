package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkRequirementsTest {
    private static final PlannedRow PLAIN = row(Map.of("transport", "tcp-nio"));
    private static final PlannedRow UNIMPAIRED = row(Map.of("transport", "tcp-nio", "impair", "none"));
    private static final PlannedRow IMPAIRED = row(Map.of("transport", "tcp-nio", "impair", "loss=1%:delay=2ms"));

    @Test
    void shouldNotNeedLinkWithoutImpairment() {
        final LinkRequirements requirements = new LinkRequirements(List.of(PLAIN), false);
        assertThat(requirements.needsLink()).isFalse();
        assertThat(requirements.describe(Optional.empty())).isEqualTo("none");
    }

    @Test
    void shouldUseImpairmentOfRow() {
        final LinkRequirements requirements = new LinkRequirements(List.of(IMPAIRED), false);
        assertThat(requirements.needsLink()).isTrue();
        assertThat(requirements.impairment(IMPAIRED)).isEqualTo(Impairment.parse("loss=1%:delay=2ms"));
    }

    @Test
    void shouldUseLinkForUnimpairedRowOfGrid() {
        assertThat(new LinkRequirements(List.of(UNIMPAIRED, IMPAIRED), false).usesLink(UNIMPAIRED))
                .isTrue();
    }

    @Test
    void shouldNeedALinkToPinTcp() {
        final PlannedRow pinned = row(Map.of("transport", "tcp-nio", "congestion", "reno"));
        assertThat(new LinkRequirements(List.of(pinned), false).needsLink()).isTrue();
    }

    @Test
    void shouldRejectLinkWithoutImpairment() {
        assertThatThrownBy(
                        () -> new LinkRequirements(List.of(PLAIN), false).choose("tun", Plans.HOST.linkAvailability()))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("--impair");
    }

    @Test
    void shouldListKnownLinksWhenNameIsUnknown() {
        assertThatThrownBy(() ->
                        new LinkRequirements(List.of(IMPAIRED), false).choose("rope", Plans.HOST.linkAvailability()))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("rope")
                .hasMessageContaining("tun");
    }

    private static PlannedRow row(final Map<String, String> params) {
        return TransportRows.of("io.fizeau.bench.suite.Some.method", params, "method", 1, DeclaredServerOptions.NONE);
    }
}
