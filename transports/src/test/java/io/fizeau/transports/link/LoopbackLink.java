package io.fizeau.transports.link;

import io.fizeau.core.address.Address;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathCounts;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;

/** A baseline link that uses loopback without impairment. */
final class LoopbackLink implements Link {
    @Override
    public void apply(final Impairment impairment) {
        if (!impairment.isNone()) {
            throw new IllegalArgumentException(impairment.text());
        }
    }

    @Override
    public void configureTcp(final TcpRoute route) {
        throw new UnsupportedOperationException(route.text());
    }

    @Override
    public LinkReport report() {
        return new LinkReport(
                "plain", "none", PathCounts.ZERO, PathCounts.ZERO, OptionalLong.of(0), "system", "", Map.of());
    }

    @Override
    public Blackout blackout(final Duration duration) {
        throw new UnsupportedOperationException(duration.toString());
    }

    @Override
    public String serverBindAddress() {
        return "127.0.0.1:0";
    }

    @Override
    public Address routeTo(final Address listening) {
        return listening;
    }

    @Override
    public void close() {
        // Nothing was opened.
    }
}
