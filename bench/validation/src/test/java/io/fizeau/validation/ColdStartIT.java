package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.metric;
import static io.fizeau.validation.KnownAnswerRun.onlyFork;

import io.fizeau.validation.fault.FaultPlugin;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The suite {@code coldstart} against the round trips of the protocols, a planted delay, and the restart of slow start. */
class ColdStartIT extends KnownAnswers {
    private static final double RTT_MS = 50;
    private static final String LINK = " --impair delay=25ms";

    /** Ten segments of the link's 1,448 bytes (RFC 6928). */
    private static final double INITIAL_WINDOW_BYTES = 14_480;

    @Test
    void shouldTakeTwoRoundTripsWithTcpAndThreeWithTls() throws Exception {
        verify(() -> {
            final KnownAnswerRun run = coldStart("--transports tcp-nio,tls-nio" + LINK, "-p pause=0s");
            return List.of(
                    roundTrips(2, 0.15).evaluate("TCP", ms(run, "tcp-nio", "warm:firstResponse") / RTT_MS, ""),
                    roundTrips(3, 0.4).evaluate("TLS 1.3", ms(run, "tls-nio", "warm:firstResponse") / RTT_MS, ""));
        });
    }

    /** The forks have no JIT compilers, which on two CPUs would preempt a spinning thread during the first message. */
    @Test
    void shouldShowASleepOfTheFirstSendOnlyInTheFirstMessage() throws Exception {
        final String spec = "inproc+fault?action=sleep&us=20000&once=true";
        verify(() -> {
            final KnownAnswerRun run;
            try (FaultPlugin plugin = new FaultPlugin()) {
                run = run(
                        "--suites coldstart --transports " + spec + " --rounds 1 --skip-tck --jvm-args=-Xint",
                        "--plugin=" + plugin.directory());
            }
            final Expectation sleep =
                    Expectation.between(20, 25, 0, "ms").withSensitivity(StallSensitivity.PROPORTIONAL);
            final Expectation none = Expectation.between(0, 1, 0, "ms").withSensitivity(StallSensitivity.ROBUST);
            return List.of(
                    sleep.evaluate("message 1", ms(run, spec, "cold:to1"), ""),
                    sleep.evaluate("message 1 of the later connection", ms(run, spec, "warm:to1"), ""),
                    none.evaluate("messages 2 to 10", ms(run, spec, "cold:to10"), ""),
                    none.evaluate("the later connect", ms(run, spec, "warm:connect"), ""));
        });
    }

    /** After a few RTOs without a message, the window is the initial one again, and doubles with each round trip (RFC 5681, section 4.1). */
    @ParameterizedTest
    @ValueSource(ints = {32 << 10, 160 << 10})
    void shouldRestartSlowStartAfterAPause(final int responseBytes) throws Exception {
        final double flights = Math.ceil(Math.log(responseBytes / INITIAL_WINDOW_BYTES + 1) / Math.log(2));
        verify(() -> {
            final KnownAnswerRun run =
                    coldStart("--transports tcp-nio --sizes 200/" + responseBytes + LINK, "-p pause=3s -p limit=2s");
            return List.of(
                    roundTrips(flights, 0.3).evaluate("after the pause", ms(run, TCP, "warm:afterPause") / RTT_MS, ""),
                    roundTrips(1, 0.3).evaluate("before the pause", ms(run, TCP, "cold:steady") / RTT_MS, ""));
        });
    }

    private KnownAnswerRun coldStart(final String options, final String jmh) throws Exception {
        return runOnce("--suites coldstart " + options, jmh);
    }

    /** The hosts can only add to the link's delay. */
    private static Expectation roundTrips(final double count, final double excess) {
        return Expectation.between(count, count + excess, 0, "RTTs").withSensitivity(StallSensitivity.PROPORTIONAL);
    }

    private static double ms(final KnownAnswerRun run, final String transport, final String id) {
        return metric(onlyFork(run.row("transport", transport)), id) / 1e6;
    }
}
