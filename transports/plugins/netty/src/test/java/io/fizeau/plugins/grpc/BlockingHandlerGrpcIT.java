package io.fizeau.plugins.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.ConcurrentHandler;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each request blocks until all have reached the handler, so they get their responses only if they all have a thread. */
@Timeout(60)
class BlockingHandlerGrpcIT {
    private static final int REQUESTS = 16;

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final List<Integer> responses = new CopyOnWriteArrayList<>();
    private final Phaser inHandler = new Phaser(REQUESTS);
    private final CountDownLatch responded = new CountDownLatch(REQUESTS);

    @ParameterizedTest
    @CsvSource({"grpc?rpc=unary, 1, true", "grpc?rpc=unary&wait=select, 4, true", "grpc, 16, false"})
    void shouldRunIndependentRequestsAtOnce(String spec, int connectionCount, boolean isPerRequest) throws Exception {
        Transports registry = Transports.installed();
        ConfiguredTransport transport = registry.resolve(registry.resolve(spec).specForBlockingHandler());
        try (Node server = transport.open(NodeContext.named("server", errors::add));
                Node client = transport.open(NodeContext.named("client", errors::add))) {
            Address address = server.listen(transport.loopbackAddress(), new Server(isPerRequest))
                    .address();
            int perConnection = REQUESTS / connectionCount;
            for (int i = 0; i < connectionCount; i++) {
                client.connect(address, new Client(i * perConnection, perConnection));
            }

            responded.await();
        }

        assertThat(responses)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, REQUESTS).boxed().toList());
        assertThat(errors).isEmpty();
    }

    private final class Server implements ConcurrentHandler {
        private final boolean blocksInProcess;

        Server(boolean blocksInProcess) {
            this.blocksInProcess = blocksInProcess;
        }

        @Override
        public void process(Connection connection, DirectBuffer buffer, int offset, int length) {
            inHandler.arriveAndAwaitAdvance();
        }

        @Override
        public Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length) {
            if (!blocksInProcess) {
                inHandler.arriveAndAwaitAdvance();
            }
            assertThat(connection.send(buffer, offset, length)).isEqualTo(SendStatus.ACCEPTED);
            return Delivery.CONSUMED;
        }
    }

    private final class Client implements ConnectionHandler {
        private final int firstId;
        private final int count;

        Client(int firstId, int count) {
            this.firstId = firstId;
            this.count = count;
        }

        @Override
        public void onOpen(Connection connection) {
            for (int id = firstId; id < firstId + count; id++) {
                UnsafeBuffer request = new UnsafeBuffer(new byte[Integer.BYTES]);
                request.putInt(0, id);
                assertThat(connection.send(request, 0, Integer.BYTES)).isEqualTo(SendStatus.ACCEPTED);
            }
        }

        @Override
        public Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length) {
            responses.add(buffer.getInt(offset));
            responded.countDown();
            return Delivery.CONSUMED;
        }
    }
}
