package io.fizeau.bench.coordinator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkDiagnosticsTest {
    @Test
    void shouldReportLinkSpeed() {
        assertThat(check("tun", Availability.available(), new LinkSpeed(263_164, 10_200, 7_400)))
                .isEqualTo(DiagnosticFinding.ok(
                        "link tun", "263,164 packets/s, adds 2.80 us to a round trip; a fake link"));
    }

    @Test
    void shouldWarnAboutSlowLink() {
        assertThat(check("udp-proxy", Availability.available(), new LinkSpeed(49_999, 10_200, 7_400))
                        .level())
                .isEqualTo(DiagnosticLevel.WARN);
        assertThat(check("udp-proxy", Availability.available(), new LinkSpeed(200_000, 30_000, 7_400))
                        .level())
                .isEqualTo(DiagnosticLevel.WARN);
    }

    @Test
    void shouldReportWhyLinkIsUnavailable() {
        assertThat(check("nft", Availability.unavailable("this kernel has no nft"), new LinkSpeed(1, 1, 1)))
                .isEqualTo(DiagnosticFinding.warn("link nft", "unavailable", "this kernel has no nft"));
    }

    @Test
    void shouldNotMeasureKernelLinks() {
        assertThat(Diagnostics.LinkDiagnostics.findings(List.of(kind("nft", Availability.available())), kind -> {
                    throw new AssertionError("measured");
                }))
                .containsExactly(DiagnosticFinding.ok("link nft", "available: a fake link"));
    }

    @Test
    void shouldWarnWhenMeasurementFails() {
        assertThat(Diagnostics.LinkDiagnostics.findings(List.of(kind("tun", Availability.available())), kind -> {
                    throw TransportException.badRequest("injected failure");
                }))
                .containsExactly(
                        DiagnosticFinding.warn("link tun", "available, but its speed test failed", "injected failure"));
    }

    private static DiagnosticFinding check(final String name, final Availability availability, final LinkSpeed speed) {
        return Diagnostics.LinkDiagnostics.findings(List.of(kind(name, availability)), kind -> speed)
                .get(0);
    }

    private static LinkKind kind(final String name, final Availability availability) {
        return new LinkKind() {
            @Override
            public Set<ImpairmentFeature> features() {
                return Set.of();
            }

            @Override
            public String name() {
                return name;
            }

            @Override
            public String description() {
                return "a fake link";
            }

            @Override
            public Availability availability() {
                return availability;
            }

            @Override
            public boolean needsNamespace() {
                return false;
            }

            @Override
            public boolean hasUserSpaceRelay() {
                return name.equals("tun") || name.equals("udp-proxy");
            }

            @Override
            public Optional<String> unsupportedReason(final Impairment impairment, final String transport) {
                return Optional.empty();
            }

            @Override
            public Link open() {
                throw new UnsupportedOperationException();
            }
        };
    }
}
