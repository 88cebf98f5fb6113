package io.fizeau.studies.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.registry.Transports;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests load balancing to simulated servers over real transports. */
@Timeout(60)
@Tag("ci")
class LoadBalancingLoopIT {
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
    void shouldCompleteEveryRequest(final String transport, final String policy) {
        try (LoadBalancingLoop loop = loop(transport, policy, 0.5)) {
            final BalancingResult outcome = run(loop);

            assertThat(outcome.requests()).isEqualTo(REQUESTS);
            assertThat(outcome.latencies().count()).isEqualTo(REQUESTS);
            assertThat(outcome.latencies().percentileNs(1)).isGreaterThanOrEqualTo(100_000);
            assertThat(outcome.lost()).isZero();
            assertThat(loop.utilization()).isPositive();
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldRerouteRequestsOfKilledServer() {
        try (LoadBalancingLoop loop = loop("tcp-nio", "round-robin", 0.99)) {
            loop.begin(0);
            for (int i = 0; i < REQUESTS; i++) {
                loop.sendNext();
                if (i == REQUESTS / 2) {
                    loop.kill(1);
                }
            }
            final BalancingResult outcome = loop.finish();

            assertThat(outcome.latencies().count()).isEqualTo(REQUESTS);
            assertThat(outcome.rerouted()).isPositive();
            assertThat(outcome.expectedNs()).isNaN();
            assertThat(run(loop).rerouted()).as("the server is back").isZero();
        }
    }

    @Test
    void shouldFailWhenNoServerIsUp() {
        try (LoadBalancingLoop loop = loop("tcp-nio", "two-choices", 0.5)) {
            loop.begin(0);
            for (int server = 0; server < 4; server++) {
                loop.kill(server);
            }
            assertThatThrownBy(() -> {
                        while (true) {
                            loop.sendNext();
                        }
                    })
                    .hasMessageContaining("no server is left");
        }
    }

    @Test
    void shouldRejectFullLoadAndUnreliableTransport() {
        assertThatThrownBy(() -> loop("tcp-nio", "random", 1)).hasMessageContaining("no steady state");
        assertThatThrownBy(() -> loop("udp", "random", 0.5)).hasMessageContaining("reliable and duplex");
    }

    @ParameterizedTest
    @CsvSource({
        "policy,nonsense,must be one of",
        "load,1,no steady state",
        "load,much,must be a fraction",
        "servers,0,takes 1 to"
    })
    void shouldRejectInvalidParametersBeforeMeasuring(
            final String name, final String value, final String expectedMessage) {
        final Map<String, String> params = new HashMap<>(Map.of(
                "servers", "10", "load", "0.5", "policy", "random", "service", "constant:1ms", "messageBytes", "32"));
        LoadBalancingSettings.of(params, 0);
        params.put(name, value);
        assertThatThrownBy(() -> LoadBalancingSettings.of(params, 0)).hasMessageContaining(expectedMessage);
    }

    private static BalancingResult run(final LoadBalancingLoop loop) {
        loop.begin(0);
        for (int i = 0; i < REQUESTS; i++) {
            loop.sendNext();
        }
        return loop.finish();
    }

    private LoadBalancingLoop loop(final String transport, final String policy, final double load) {
        return new LoadBalancingLoop(
                Transports.installed().resolve(transport),
                new LoadBalancingSettings(
                        policy, 4, ServerFault.NONE, 2, 0, ServiceTime.parse("constant:100us"), load, 32, 42),
                Thread::new,
                errors::add);
    }
}
