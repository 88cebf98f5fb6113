package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.core.address.PortRange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PortValidationTest {
    private static final String MULTICAST = "aeron-udp?group=multicast&interface=eth0&groupAddress=239.1.2.3:";

    @ParameterizedTest
    @CsvSource({
        "balancing, tcp-nio, a b, 10",
        "balancing, tcp-nio, a b c d, 4",
        "consensus, tcp-nio+raft, a b, 3",
        "consensus, aeron-udp+raft, a b c, 4",
        "fanout, aeron-udp, a b, 9",
        "fanout, udp?group=multicast&interface=eth0&groupAddress=239.1.2.3:0, a b, 2"
    })
    void shouldRejectARangeThatAForkWouldExhaust(String suite, String transport, String hosts, int count) {
        Experiment experiment = experiment(suite, transport).with(HOSTS, List.of(hosts.split(" ", -1)));

        assertThat(plan(experiment.with(PORTS, new PortRange(9001, 9000 + count)))
                        .rows())
                .isNotEmpty();
        assertThatThrownBy(() -> plan(experiment.with(PORTS, new PortRange(9002, 9000 + count))))
                .hasMessageContaining("needs " + count + " ports on one host");
    }

    @ParameterizedTest
    @ValueSource(ints = {8999, 9000, 9100})
    void shouldRejectAMulticastPortThatIsBlockedOrTaken(int port) {
        assertThatThrownBy(() -> plan(experiment("fanout", MULTICAST + port).with(HOSTS, List.of("a", "b"))))
                .hasMessageEndingWith("give groupAddress the port 9099");
    }

    @Test
    void shouldRejectARangeUnlessAProcessOfTheRunListensOnANetwork() {
        assertThatThrownBy(() -> plan(experiment("roundtrip", "aeron-udp"))).hasMessageContaining("has no effect");
        assertThatThrownBy(() -> plan(experiment("roundtrip", "tcp-nio").with(SERVER, "192.0.2.1:4000")))
                .hasMessageContaining("has no effect");
        assertThat(plan(experiment("roundtrip", "aeron-udp").with(SERVER, "192.0.2.1:4000"))
                        .rows())
                .isNotEmpty();
    }

    private static Experiment experiment(String suite, String transport) {
        return Plans.experiment(Plans.SIX_ROUNDS, suite, Plans.settings(transport, "", "", ""))
                .with(PORTS, new PortRange(9000, 9099));
    }

    private static SuitePlan plan(Experiment experiment) {
        return Plans.plan(experiment, Plans.HOST);
    }
}
