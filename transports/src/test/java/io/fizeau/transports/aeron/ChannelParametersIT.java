package io.fizeau.transports.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class ChannelParametersIT {
    @Test
    void shouldPassParametersToTheDriver() {
        final List<String> labels = new ArrayList<>();
        final ConnectionHandler handler = (connection, buffer, offset, length) -> Delivery.CONSUMED;
        try (ExternalDriver driver = new ExternalDriver()) {
            final ConfiguredTransport transport = Transports.installed()
                    .resolve("aeron-udp?sends=batched&batchBytes=4k&channel=cc=cubic|nak-delay=50us&dir="
                            + driver.directory());
            try (Node node = transport.open(NodeContext.named("test", error -> {}));
                    Aeron observer =
                            Aeron.connect(new Aeron.Context().aeronDirectoryName(String.valueOf(driver.directory())))) {
                Connections.awaitOpen(
                        node,
                        node.connect(
                                node.listen(transport.loopbackAddress(), handler)
                                        .address(),
                                handler),
                        Duration.ofSeconds(10));
                observer.countersReader().forEach((id, label) -> labels.add(label));
            }
        }

        assertThat(labels)
                .anyMatch(label -> label.startsWith("rcv-cc-cubic-wnd") && label.contains("nak-delay=50us"))
                .anyMatch(label -> label.startsWith("pub-lmt") && label.contains("mtu=4096"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mdc", "multicast"})
    void shouldAcceptMaxResendForAGroup(final String group) {
        final ConfiguredTransport transport =
                Transports.installed().resolve("aeron-udp?channel=max-resend=4&group=" + group);

        assertThat(transport.effectiveSpec().transport().options()).containsEntry("channel", "max-resend=4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aeron-udp?channel=nak-dealy=1ms",
                "aeron-udp?channel=nak-delay=soon",
                "aeron-udp?channel=reliable=false",
                "aeron-udp?channel=cc=bbr",
                "aeron-udp?channel=linger",
                "aeron-udp?channel=max-resend=4",
                "aeron-udp?group=mdc&channel=nak-delay=1ms",
                "aeron-udp?group=multicast&channel=alias=x|nak-delay=1ms",
                "aeron-udp?mtu=4k&channel=mtu=8k",
                "aeron-ipc?channel=cc=cubic"
            })
    void shouldRejectAParameterBeforeADriverStarts(final String spec) {
        final ConfiguredTransport transport = Transports.installed().resolve(spec);

        assertThatThrownBy(transport::guarantees).isInstanceOf(TransportException.class);
    }
}
