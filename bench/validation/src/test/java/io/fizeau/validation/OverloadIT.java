package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.minScore;
import static io.fizeau.validation.KnownAnswerRun.onlyFork;
import static io.fizeau.validation.KnownAnswerRun.percentileNs;

import io.fizeau.results.run.ForkResult;
import io.fizeau.validation.fault.FaultPlugin;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the latency under overload. A black-box plug-in needs 600 us for each send, and is offered a message every
 * 500 us, so its queue grows during the whole measurement.
 */
class OverloadIT extends KnownAnswers {
    private static final String TRANSPORT = "tcp-nio+fault?action=spin&us=600";

    private static final double MEDIAN_MESSAGE = 1_000;
    private static final double INTERVAL_MS = 0.5;
    private static final double SPIN_MS = 0.6;

    /** The time per message differs between the first 1,000 messages and the whole iteration. */
    private static final double TOLERANCE_PERCENT = 20;

    @Test
    void shouldShowTheGrowingQueue() throws Exception {
        verify(this::measure);
    }

    private List<KnownAnswerOutcome> measure() throws Exception {
        try (FaultPlugin plugin = new FaultPlugin()) {
            final KnownAnswerRun run = run(
                    openLoop(TRANSPORT, 2_000) + " --rounds 1 --skip-tck -- -wi 2 -w 500ms -r 1s",
                    "--plugin=" + plugin.directory());
            final ForkResult fork = onlyFork(run.row("transport", TRANSPORT));
            final double medianMs = percentileNs(fork, "response", 50) / 1e6;
            // Message n waits n times the excess of the time per message, which includes the transport's own cost.
            final double messageMs = 1e3 / minScore(fork);
            return List.of(Expectation.betweenWithinPercent(
                            MEDIAN_MESSAGE * (SPIN_MS - INTERVAL_MS),
                            MEDIAN_MESSAGE * (messageMs - INTERVAL_MS),
                            TOLERANCE_PERCENT,
                            "ms")
                    .withSensitivity(StallSensitivity.LONG_LATENCY)
                    .evaluate("median response time", medianMs, ""));
        }
    }
}
