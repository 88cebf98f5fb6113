package io.fizeau.plugins.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GrpcStatusIT {

    @ParameterizedTest
    @ValueSource(strings = {"grpc?wait=select", "grpc?wait=select&rpc=unary"})
    void shouldReportTheStatusOfAFailedCallOnce(String spec) throws IOException {
        Server withoutServices = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .build()
                .start();
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        try (Node node = Transports.installed().resolve(spec).open(NodeContext.named("client", errors::add))) {
            Connection connection = node.connect(
                    HostPort.of((InetSocketAddress)
                            withoutServices.getListenSockets().get(0)),
                    (source, buffer, offset, length) -> Delivery.CONSUMED);
            while (connection.state() != ConnectionState.CLOSED) {
                connection.send(new UnsafeBuffer(new byte[8]), 0, 8);
                node.poll(1);
            }
        } finally {
            withoutServices.shutdownNow();
        }

        assertThat(errors).singleElement().asString().contains(Status.Code.UNIMPLEMENTED.name());
    }
}
