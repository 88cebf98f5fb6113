package io.fizeau.transports.multicast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.TckReport;
import io.fizeau.core.tck.TckRunner;
import io.fizeau.core.tck.TckTestStatus;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.Transport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the TCK's group tests on every value of the option {@code group} of every transport. */
@Tag("ci")
final class GroupConformanceIT {
    static Stream<String> specs() {
        return Transports.installed().transports().values().stream()
                .flatMap(transport -> choices(transport, "group")
                        .filter(group -> !group.equals("group=none"))
                        .map(group -> transport.name()
                                + '?'
                                + group
                                + (group.endsWith("multicast")
                                        ? "&interface=127.0.0.0/8&groupAddress=239.255.18.51:0"
                                        : ""))
                        .flatMap(spec -> choices(transport, "fc").findAny().isEmpty()
                                ? Stream.of(spec)
                                : choices(transport, "fc").map(flowControl -> spec + '&' + flowControl)));
    }

    private static Stream<String> choices(Transport transport, String name) {
        return transport.options().stream()
                .filter(option -> option.name().equals(name))
                .flatMap(option -> option.choices().stream())
                .map(value -> name + '=' + value);
    }

    @ParameterizedTest
    @MethodSource("specs")
    void shouldMeetItsGuarantees(String spec) {
        TckReport report = TckRunner.run(spec, getClass().getClassLoader(), "Group", result -> {});

        assertThat(report.results())
                .isNotEmpty()
                .allSatisfy(result -> assertThat(result.status())
                        .as(result.test() + ": " + result.reason())
                        .isEqualTo(TckTestStatus.PASSED));
        assertThat(Transports.installed().resolve(spec).guarantees().has(Guarantee.RELIABLE))
                .isEqualTo(spec.startsWith("aeron") && !spec.contains("fc=max"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "aeron-udp"})
    void shouldKeepUnnamedMulticastOffTheHostsNetwork(String name) {
        ConfiguredTransport transport = Transports.installed().resolve(name + "?group=multicast");
        try (Node node = transport.transport().open(transport.settings(), NodeContext.named("test", error -> {}))) {
            HostPort listener = new HostPort("127.0.0.1", 9);

            assertThatThrownBy(() -> node.openGroup(listener)).hasMessageContaining("network namespace");
            assertThatThrownBy(() -> node.joinGroup(listener, 9, (buffer, offset, length) -> Delivery.CONSUMED))
                    .hasMessageContaining("network namespace");
        }
    }
}
