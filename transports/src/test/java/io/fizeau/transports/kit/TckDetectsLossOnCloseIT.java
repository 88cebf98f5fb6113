package io.fizeau.transports.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.tck.TckReport;
import io.fizeau.core.tck.TckRunner;
import io.fizeau.core.tck.TckTestStatus;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.udp.UdpTransport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Verifies that the TCK fails a transport that does not recover lost messages before a graceful close. This needs a
 * network.
 */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("ci")
final class TckDetectsLossOnCloseIT {
    @Test
    void shouldFailTransportThatLosesMessagesOnGracefulClose() {
        final Transports transports = Transports.of(List.of(new UdpTransport()), List.of(new FalselyReliableLayer()));

        final TckReport report = TckRunner.run(
                "udp?threading=caller+boastful",
                transports,
                "shouldDeliverEverythingBeforeItClosesGracefullyDespiteLoss",
                Duration.ofSeconds(1),
                outcome -> {});

        assertThat(report.results()).singleElement().satisfies(outcome -> {
            assertThat(outcome.status()).isEqualTo(TckTestStatus.FAILED);
            assertThat(outcome.reason()).contains("messages that were delivered before the close");
        });
    }

    /** A faulty layer that claims reliability without providing it. */
    private static final class FalselyReliableLayer implements Layer {
        @Override
        public String name() {
            return "boastful";
        }

        @Override
        public String description() {
            return "claims a guarantee that it does not provide";
        }

        @Override
        public Guarantees guarantees(final Settings settings, final Guarantees below) {
            return below.with(Guarantee.RELIABLE);
        }

        @Override
        public Node wrap(
                final Settings settings, final Guarantees guarantees, final Node below, final NodeContext context) {
            return below;
        }
    }
}
