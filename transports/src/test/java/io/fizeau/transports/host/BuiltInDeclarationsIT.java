package io.fizeau.transports.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.transports.keys.TestKeys;
import io.fizeau.transports.link.Links;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The TCK skips a transport that declares itself unavailable, and each test whose guarantee the transport does not
 * declare. These tests fail if such a declaration is wrong.
 */
class BuiltInDeclarationsIT {
    private static final Transports TRANSPORTS = Transports.installed();

    static Set<String> transports() {
        return TRANSPORTS.transports().keySet();
    }

    static Set<String> layers() {
        return TRANSPORTS.layers().keySet();
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldHaveEveryTransportAvailable(final String name) {
        assertThat(TRANSPORTS.resolve(name).availability()).isEqualTo(Availability.available());
    }

    @ParameterizedTest
    @MethodSource("layers")
    void shouldHaveEveryLayerAvailable(final String name) {

        assertThat(TRANSPORTS.resolve("tcp-nio+" + name).availability()).isEqualTo(Availability.available());
    }

    @Test
    void shouldHaveConscryptAvailable() {
        assertThat(TRANSPORTS
                        .resolve("tls-nio?provider=conscrypt&keys=" + TestKeys.directory())
                        .availability())
                .isEqualTo(Availability.available());
    }

    @ParameterizedTest
    @ValueSource(strings = {"tun", "nft", "udp-proxy"})
    void shouldHaveEveryLinkAvailable(final String kind) {
        HostAssumptions.assumeLink(kind);

        assertThat(Links.named(kind).availability()).isEqualTo(Availability.available());
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldDeclareTheDocumentedGuarantees(final String name) {
        final Set<Guarantee> expected = EnumSet.of(
                Guarantee.RELIABLE,
                Guarantee.CONNECTED,
                Guarantee.DUPLEX,
                Guarantee.FLOW_CONTROLLED,
                Guarantee.KEEPS_BOUNDARIES,
                Guarantee.CROSSES_PROCESSES);
        expected.removeAll(
                switch (name) {
                    case "udp" -> Set.of(Guarantee.RELIABLE, Guarantee.FLOW_CONTROLLED);
                    case "inproc" -> Set.of(Guarantee.CROSSES_PROCESSES);
                    default -> Set.of();
                });

        assertThat(TRANSPORTS.resolve(name).guarantees().all()).containsAll(expected);
    }
}
