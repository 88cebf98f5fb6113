package io.fizeau.bench.coordinator.doctor;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.Links;
import java.time.Duration;

/**
 * A measurement of the packet rate and latency overhead of a link. A link that needs a network namespace is measured in a
 * child JVM, which takes another half second.
 */
public final class LinkSpeedMeter {
    private static final Duration DURATION = Duration.ofMillis(900);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String RESULT_PREFIX = "link-speed ";

    private LinkSpeedMeter() {}

    /**
     * Measures a link for about a second.
     *
     * @param kind an available link.
     * @throws TransportException if the link fails.
     */
    public static LinkSpeed run(final LinkKind kind) {
        return kind.needsNamespace() ? inNamespace(kind) : measure(kind);
    }

    /**
     * Runs the measurement in the child JVM.
     *
     * @param args the name of the link kind.
     */
    public static void main(final String[] args) {
        try {
            final LinkSpeed speed = measure(Links.named(args[0]));
            System.out.println(RESULT_PREFIX
                    + speed.packetsPerSecond()
                    + ' '
                    + speed.roundTripNs()
                    + ' '
                    + speed.loopbackRoundTripNs());
        } catch (final TransportException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    private static LinkSpeed measure(final LinkKind kind) {
        try (Link link = kind.open()) {
            return LinkSpeed.measure(link, DURATION);
        }
    }

    private static LinkSpeed inNamespace(final LinkKind kind) {
        return LinkMeterLauncher.run(kind, LinkSpeedMeter.class, "speed", TIMEOUT).stream()
                .filter(line -> line.startsWith(RESULT_PREFIX))
                .map(LinkSpeedMeter::parse)
                .findFirst()
                .orElseThrow(() -> new TransportException(
                        RecoveryAction.FAIL_BENCHMARK, "link=" + kind.name() + " reported no speed"));
    }

    private static LinkSpeed parse(final String line) {
        final String[] fields = line.substring(RESULT_PREFIX.length()).split(" ", -1);
        return new LinkSpeed(Long.parseLong(fields[0]), Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    }
}
