package io.fizeau.validation.differential;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares Aeron's recovery time over {@code udp-proxy} with that over {@code tun}, which {@link RecoveryTimeIT} checks. */
@Tag("recovery-time")
class ProxyRecoveryIT extends DifferentialCases {
    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "default-gap", () -> check("-- -p pattern=gap"), "default-tail", () -> check("-- -p pattern=tail"));
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        check(RecoveryTimeIT.drawOptions(random));
    }

    private void check(String options) throws Exception {
        double firstTunMs = timeMs("tun", options);
        // Two forks over the same link can differ by more than the tolerance.
        assertNearOrWithinSpread(
                timeMs("udp-proxy", options),
                run -> run == 0 ? firstTunMs : assertDoesNotThrow(() -> timeMs("tun", options)),
                tunMs -> Math.max(1, 0.05 * tunMs));
    }

    private double timeMs(String link, String options) throws Exception {
        return fizeau("run --suites recovery --transports aeron-udp --link %s %s", link, options)
                        .value("recovery:time")
                / 1e6;
    }
}
