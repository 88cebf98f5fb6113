package io.fizeau.bench.coordinator.link;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.DeclaredServerOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LinkCapacityTest {
    @Test
    void shouldRejectRateAboveLinkCapacity() {
        assertThatThrownBy(() -> EmulatedRunLink.LinkCapacity.check("tun", 50_000, row("30k", "256")))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("60,000 packets")
                .hasMessageContaining("at most 25000");
    }

    @Test
    void shouldCountThePacketsOfALongMessage() {
        assertThatThrownBy(() -> EmulatedRunLink.LinkCapacity.check("tun", 50_000, row("10k", "8192")))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("120,000 packets");
    }

    @Test
    void shouldAcceptRateWithinLinkCapacity() {
        assertThatCode(() -> EmulatedRunLink.LinkCapacity.check("tun", 50_000, row("25k", "256")))
                .doesNotThrowAnyException();
        assertThatCode(() -> EmulatedRunLink.LinkCapacity.check(
                        "tun",
                        1,
                        TransportRows.of(
                                "io.fizeau.bench.suite.Some.method",
                                Map.of(),
                                "method",
                                1,
                                DeclaredServerOptions.NONE)))
                .doesNotThrowAnyException();
    }

    private static PlannedRow row(final String rate, final String bytes) {
        return TransportRows.of(
                "io.fizeau.bench.suite.Some.method",
                Map.of("rate", rate, "messageBytes", bytes),
                "method",
                1,
                DeclaredServerOptions.NONE);
    }
}
