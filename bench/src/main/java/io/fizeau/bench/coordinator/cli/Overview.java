package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.plan.PlannedWorkload;
import io.fizeau.transports.link.Links;
import java.util.ArrayList;
import java.util.List;

/**
 * The overview: the default experiment of {@code fizeau run} if the user selects nothing. It measures latency,
 * throughput and loss recovery. Stateless.
 */
final class Overview {
    private static final List<String> TRANSPORTS = List.of("tcp-nio", "tcp-blocking", "aeron-udp", "aeron-ipc");
    private static final String LOSS = "loss=1%";

    /**
     * The emulated delay. It is 10 ms because a row is invalid if the emulator lags by 10% of the delay, and CPU steal
     * time has caused lags of 0.6 ms.
     */
    private static final String DELAY = ":delay=10ms";

    private static final String PROXY = "udp-proxy";

    private Overview() {}

    /** Returns whether the user selected no transport, variant, plug-in, workload, link or host. */
    static boolean applies(final ExperimentOptions options, final VariantSet variants) {
        return options.transports.isEmpty()
                && options.plugins.isEmpty()
                && options.workloadOptions.workload().equals(PlannedWorkload.NONE)
                && options.impairments.isEmpty()
                && !variants.all().get(0).isNamed()
                && !options.isRemote()
                && options.controlSocket == null
                && options.server.equals("process");
    }

    /**
     * Selects the best available network emulator, and sets the options that are still empty to defaults that suit it.
     *
     * @return the suites to run.
     */
    static List<String> configure(final ExperimentOptions options) {
        if (options.link.isEmpty()) {
            options.link = List.of("tun", "nft").stream()
                    .filter(name -> Links.named(name).availability().isAvailable())
                    .findFirst()
                    .orElse(PROXY);
        }
        if (options.impairments.isEmpty()) {
            options.impairments = List.of(options.link.equals("nft") ? LOSS : LOSS + DELAY);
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
