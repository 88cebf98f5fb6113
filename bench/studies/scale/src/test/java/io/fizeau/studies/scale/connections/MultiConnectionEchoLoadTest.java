package io.fizeau.studies.scale.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.LoadFixture;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MultiConnectionEchoLoadTest {
    private static final int CONNECTIONS = 20;
    private static final int MESSAGES = 2_000;

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldCountEachResponseOnceOverAllConnections(ThreadingMode threadingMode) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                MultiConnectionEchoLoad load =
                        new MultiConnectionEchoLoad(List.of(rig.clientContext(threadingMode)), Thread::new)) {
            load.growTo(CONNECTIONS);
            for (int phase = 0; phase < 2; phase++) {
                load.begin(MessageCheck.SEQUENCE);
                load.start();
                assertThat(load.advance(MESSAGES)).isEqualTo(MESSAGES);
                assertThat(load.advance(MESSAGES)).isEqualTo(2 * MESSAGES);
                load.finish();
                PhaseCounts counts = load.counts();
                assertThat(counts.received()).isGreaterThanOrEqualTo(2 * MESSAGES);
                assertThat(counts.outOfOrder()).isZero();
                assertThat(load.drainServiceTimes().count()).isEqualTo(counts.received());
            }
            assertThat(load.connectionCount()).isEqualTo(CONNECTIONS);
        }
    }

    @Test
    void shouldNotCountResponsesDuringStartTowardsAdvance() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE)) {
            ClientContext context = rig.clientContext(ThreadingMode.CALLER);
            EagerNode node = new EagerNode(context.node(), MESSAGES);
            try (MultiConnectionEchoLoad load =
                    new MultiConnectionEchoLoad(List.of(context.withNode(node)), Thread::new)) {
                load.growTo(64);
                load.begin(MessageCheck.SEQUENCE);
                node.isEager = true;
                load.start();
                node.isEager = false;
                long early = node.delivered;
                assertThat(early).isGreaterThanOrEqualTo(MESSAGES);
                assertThat(load.advance(MESSAGES)).isEqualTo(MESSAGES);
                assertThat(node.delivered - early).isGreaterThanOrEqualTo(MESSAGES);
                load.finish();
                assertThat(load.drainServiceTimes().count())
                        .isEqualTo(load.counts().received())
                        .isGreaterThanOrEqualTo(2 * MESSAGES);
            }
        }
    }

    /** Over a link, a round trip per connection would take minutes. */
    @Test
    void shouldSendOnAllConnectionsBeforeWaitingForOne() {
        List<String> calls = new ArrayList<>();
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE)) {
            ClientContext context = rig.clientContext(ThreadingMode.CALLER);
            try (MultiConnectionEchoLoad load = new MultiConnectionEchoLoad(
                    List.of(context.withNode(logging(Node.class, context.node(), calls))
                            .withConcurrentConnects(CONNECTIONS)),
                    Thread::new)) {
                calls.clear();
                load.growTo(1 + CONNECTIONS);
                assertThat(calls.subList(0, CONNECTIONS)).containsOnly("connect");
                for (Runnable exchange : List.<Runnable>of(() -> load.begin(MessageCheck.SEQUENCE), load::counts)) {
                    calls.clear();
                    exchange.run();
                    assertThat(calls.subList(0, 1 + CONNECTIONS)).containsOnly("send");
                }
            }
        }
    }

    /** Logs the calls that connect, send or wait, also on the connections of a node. */
    private static <T> T logging(Class<T> type, T target, List<String> calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (List.of("connect", "state", "send", "poll").contains(method.getName())) {
                calls.add(method.getName());
            }
            Object result = method.invoke(target, args);
            return result instanceof Connection connection ? logging(Connection.class, connection, calls) : result;
        }));
    }

    @Test
    void shouldShareTheConnectionsAmongSeveralClientThreads() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                Node second = rig.openNode();
                Node third = rig.openNode()) {
            ClientContext context = rig.clientContext(ThreadingMode.CALLER);
            try (MultiConnectionEchoLoad load = new MultiConnectionEchoLoad(
                    List.of(context, context.withNode(second), context.withNode(third)), Thread::new)) {
                load.growTo(CONNECTIONS);
                load.verify(3);
                load.begin(MessageCheck.SEQUENCE);
                load.start();
                load.advance(MESSAGES);
                load.finish();
                long arrived = load.counts().received();
                assertThat(arrived).isGreaterThanOrEqualTo(MESSAGES);
                assertThat(load.drainServiceTimes().count()).isEqualTo(arrived);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldFailVerificationOnCorruption(ThreadingMode threadingMode) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.CORRUPT);
                MultiConnectionEchoLoad load =
                        new MultiConnectionEchoLoad(List.of(rig.clientContext(threadingMode)), Thread::new)) {
            load.growTo(3);
            assertThatThrownBy(() -> load.verify(200))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages");
        }
    }

    @Test
    void shouldTimeOutOnLostResponse() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DROP).withShortTimeout();
                MultiConnectionEchoLoad load =
                        new MultiConnectionEchoLoad(List.of(rig.clientContext(ThreadingMode.CALLER)), Thread::new)) {
            load.begin(MessageCheck.SEQUENCE);
            load.start();
            assertThatThrownBy(() -> load.advance(MESSAGES))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("no response within 2000 ms");
        }
    }

    @Test
    void shouldFailWhenTheServerCloses() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                MultiConnectionEchoLoad load =
                        new MultiConnectionEchoLoad(List.of(rig.clientContext(ThreadingMode.CALLER)), Thread::new)) {
            load.growTo(CONNECTIONS);
            load.begin(MessageCheck.SEQUENCE);
            load.start();
            load.advance(1);
            rig.closeServer();
            assertThatThrownBy(() -> load.advance(1_000_000))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("closed");
        }
    }

    @Test
    void shouldFailOnADuplicateResponse() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DUPLICATE);
                MultiConnectionEchoLoad load =
                        new MultiConnectionEchoLoad(List.of(rig.clientContext(ThreadingMode.CALLER)), Thread::new)) {
            load.begin(MessageCheck.SEQUENCE);
            load.start();
            load.advance(MESSAGES);
            load.finish();
            assertThatThrownBy(load::counts).hasMessageContaining("but duplicated");
        }
    }

    @Test
    void shouldRejectFewerConnectionsThanThreads() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                Node second = rig.openNode()) {
            ClientContext context = rig.clientContext(ThreadingMode.CALLER);
            try (MultiConnectionEchoLoad load =
                    new MultiConnectionEchoLoad(List.of(context, context.withNode(second)), Thread::new)) {
                assertThatThrownBy(() -> load.growTo(1)).hasMessageContaining("at least clientThreads=2");
            }
        }
    }

    /** A node that, while eager, keeps polling until a minimum amount of work is done. */
    private static final class EagerNode implements Node {
        private final Node inner;
        private final int minWork;
        private boolean isEager;
        private long delivered;

        EagerNode(Node inner, int minWork) {
            this.inner = inner;
            this.minWork = minWork;
        }

        @Override
        public int poll(int limit) {
            int work = inner.poll(limit);
            while (isEager && work < minWork) {
                work += inner.poll(limit);
            }
            delivered += work;
            return work;
        }

        @Override
        public Listener listen(Address address, ConnectionHandler handler) {
            return inner.listen(address, handler);
        }

        @Override
        public Connection connect(Address address, ConnectionHandler handler) {
            return inner.connect(address, handler);
        }

        @Override
        public void close() {
            inner.close();
        }
    }
}
