package io.fizeau.plugins.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.OwnerThread;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopTransportTest {
    private static final NodeContext CONTEXT = NodeContext.named("test", error -> {});

    @Test
    void shouldReportTheRootCauseOfAnUnavailableIoTypeInOneLine() {
        Throwable failure = new ExceptionInInitializerError(new RuntimeException("Operation not permitted\n\tdetails"));

        assertThat(IoType.availability("io_uring", failure).reason())
                .contains("io_uring is unavailable", "Operation not permitted", "io=nio")
                .doesNotContain("\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"netty", "grpc"})
    void shouldRejectAPollFromAnotherThread(String spec) {
        try (Node node = Transports.installed().resolve(spec).open(CONTEXT);
                OwnerThread otherThread = new OwnerThread(Thread::new)) {
            assertThatThrownBy(() -> otherThread.call(() -> node.poll(1)))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("threading=internal");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"netty?idle=spin", "netty?wait=spin&threading=internal"})
    void shouldRejectAnOptionThatWouldHaveNoEffect(String spec) {
        ConfiguredTransport transport = Transports.installed().resolve(spec);

        assertThatThrownBy(() -> transport.open(CONTEXT)).isInstanceOf(TransportException.class);
    }
}
