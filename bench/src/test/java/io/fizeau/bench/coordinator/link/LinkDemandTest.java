package io.fizeau.bench.coordinator.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkDemandTest {
    private static final Row PLAIN = row(Map.of("transport", "tcp-nio"));
    private static final Row GOOD = row(Map.of("transport", "tcp-nio", "impair", "none"));
    private static final Row BAD = row(Map.of("transport", "tcp-nio", "impair", "loss=1%:delay=2ms"));

    @Test
    void shouldAskForNothingWhereNothingIsImpaired() {
        final LinkDemand demand = new LinkDemand(List.of(PLAIN));
        assertThat(demand.needsLink()).isFalse();
        assertThat(demand.over(Optional.empty())).isEqualTo("none");
    }

    @Test
    void shouldTakeTheImpairmentThatARowNamesItself() {
        final LinkDemand demand = new LinkDemand(List.of(BAD));
        assertThat(demand.needsLink()).isTrue();
        assertThat(demand.impairment(BAD)).isEqualTo(Impairment.parse("loss=1%:delay=2ms"));
    }

    @Test
    void shouldMeasureTheGoodRowOfAGridOverTheSameLink() {
        assertThat(new LinkDemand(List.of(GOOD, BAD)).isLinked(GOOD)).isTrue();
    }

    @Test
    void shouldNeedALinkToPinTcp() {
        final Row pinned = row(Map.of("transport", "tcp-nio", "congestion", "reno"));
        assertThat(new LinkDemand(List.of(pinned)).needsLink()).isTrue();
    }

    @Test
    void shouldSayThatALinkWithoutAnImpairmentHasNothingToDo() {
        assertThatThrownBy(() -> new LinkDemand(List.of(PLAIN)).choose("tun"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("--impair");
    }

    @Test
    void shouldListTheLinksToWhoNamesAnUnknownOne() {
        assertThatThrownBy(() -> new LinkDemand(List.of(BAD)).choose("rope"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("rope")
                .hasMessageContaining("tun");
    }

    @Test
    void shouldGiveEachRoundASeedOfItsOwn() {
        assertThat(LinkedRun.seedOf(42, 0)).isEqualTo(LinkedRun.seedOf(42, 0));
        assertThat(List.of(
                        LinkedRun.seedOf(42, 0),
                        LinkedRun.seedOf(42, 1),
                        LinkedRun.seedOf(43, 0),
                        LinkedRun.seedOf(41, 1)))
                .doesNotHaveDuplicates();
    }

    private static Row row(final Map<String, String> params) {
        return new Row("io.fizeau.bench.suite.Some.method", params, "method", 1);
    }
}
