package io.fizeau.bench.suite.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.suite.SimulatedServersParams;
import io.fizeau.core.registry.Transports;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests over real transports to simulated servers. */
@Timeout(60)
class BalancedLoopIT {
    private static final int REQUESTS = 1_000;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @CsvSource({
        "tcp-nio, two-choices",
        "tcp-nio, tied",
        "tcp-blocking, hedged?after=1ms",
        "inproc, round-robin",
        "uds, least-outstanding",
        "aeron-ipc, random"
    })
    void shouldAnswerEachRequest(final String transport, final String policy) {
        try (BalancedLoop loop = loop(transport, policy, 0.5)) {
            final Outcome outcome = run(loop);

            assertThat(outcome.requests()).isEqualTo(REQUESTS);
            assertThat(outcome.latencies().count()).isEqualTo(REQUESTS);
            assertThat(outcome.latencies().percentileNs(1)).isGreaterThanOrEqualTo(100_000);
            assertThat(outcome.lost()).isZero();
            assertThat(loop.load()).isPositive();
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldMoveWhatADeadServerHad() {
        try (BalancedLoop loop = loop("tcp-nio", "round-robin", 0.99)) {
            loop.begin();
            for (int i = 0; i < REQUESTS; i++) {
                loop.next();
                if (i == REQUESTS / 2) {
                    loop.kill(1);
                }
            }
            final Outcome outcome = loop.finish();

            assertThat(outcome.latencies().count()).isEqualTo(REQUESTS);
            assertThat(outcome.moved()).isPositive();
            assertThat(outcome.expectedNs()).isNaN();
            assertThat(run(loop).moved()).as("the server is back").isZero();
        }
    }

    @Test
    void shouldSayThatNoServerIsLeft() {
        try (BalancedLoop loop = loop("tcp-nio", "two-choices", 0.5)) {
            loop.begin();
            for (int server = 0; server < 4; server++) {
                loop.kill(server);
            }
            assertThatThrownBy(() -> {
                        while (true) {
                            loop.next();
                        }
                    })
                    .hasMessageContaining("no server is left");
        }
    }

    @Test
    void shouldRefuseWhatHasNoSteadyState() {
        assertThatThrownBy(() -> loop("tcp-nio", "random", 1)).hasMessageContaining("no steady state");
        assertThatThrownBy(() -> loop("udp", "random", 0.5)).hasMessageContaining("reliable and duplex");
    }

    @ParameterizedTest
    @CsvSource({"policy,nonsense,is none of", "load,1,no steady state", "load,much,must be numbers", "servers,0,from 1"
    })
    void shouldRefuseBeforeAnythingIsMeasured(final String name, final String value, final String why) {
        final Map<String, String> params = new HashMap<>(Map.of(
                "servers", "10", "load", "0.5", "policy", "random", "service", "constant:1ms", "messageBytes", "32"));
        SimulatedServersParams.check(params);
        params.put(name, value);
        assertThatThrownBy(() -> SimulatedServersParams.check(params)).hasMessageContaining(why);
    }

    private static Outcome run(final BalancedLoop loop) {
        loop.begin();
        for (int i = 0; i < REQUESTS; i++) {
            loop.next();
        }
        return loop.finish();
    }

    private BalancedLoop loop(final String transport, final String policy, final double load) {
        return new BalancedLoop(
                Transports.installed().resolve(transport),
                new BalancedLoop.Settings(
                        policy, Collections.nCopies(4, 1.0), 2, 0, ServiceTime.parse("constant:100us"), load, 32, 42),
                Thread::new,
                errors::add);
    }
}
