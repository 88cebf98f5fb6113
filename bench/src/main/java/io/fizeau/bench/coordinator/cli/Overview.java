package io.fizeau.bench.coordinator.cli;

import io.fizeau.transports.link.Links;
import java.util.ArrayList;
import java.util.List;

/** The experiment of {@code fizeau run} without a selection: latency, throughput and loss recovery. Stateless. */
final class Overview {
    private static final List<String> TRANSPORTS = List.of("tcp-nio", "tcp-blocking", "aeron-udp", "aeron-ipc");
    private static final String LOSS = "loss=1%";

    /** A row is invalid if the emulator is late by 10% of the delay, and CPU steal has made it late by 0.6 ms. */
    private static final String DELAY = ":delay=10ms";

    private static final String PROXY = "udp-proxy";

    private Overview() {}

    /** Returns whether the user selected no transport, variant, plug-in, link or host. */
    static boolean applies(final ExperimentOptions options, final VariantSet variants) {
        return options.transports.isEmpty()
                && options.plugins.isEmpty()
                && options.impair.isEmpty()
                && !variants.all().get(0).isNamed()
                && !options.isRemote()
                && options.network == null
                && options.server.equals("process");
    }

    /**
     * Sets the options that are still empty, for the best network emulator that works here.
     *
     * @return the suites.
     */
    static List<String> configure(final ExperimentOptions options) {
        if (options.link.isEmpty()) {
            options.link = List.of("tun", "nft").stream()
                    .filter(name -> Links.named(name).availability().isAvailable())
                    .findFirst()
                    .orElse(PROXY);
        }
        if (options.impair.isEmpty()) {
            options.impair = List.of(options.link.equals("nft") ? LOSS : LOSS + DELAY);
        }
        if (options.transports.isEmpty()) {
            options.transports = new ArrayList<>(TRANSPORTS);
            if (options.link.equals(PROXY)) {
                // The proxy carries neither TCP nor Aeron, so a protocol over plain UDP shows loss recovery.
                options.transports.add("arq-selective");
            }
        }
        return List.of("roundtrip", "throughput", "LossRecoveryBenchmark.offered");
    }
}
