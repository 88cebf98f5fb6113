package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.HandOff;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An open loop against workers whose random service times reorder the responses. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkerPoolLoadTest {
    private static final int MESSAGES = 500;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldNotBlameTheTransportForTheOrderOfTheWorkers(int connections) {
        OpenLoopCounts counts = run(Fault.NONE, connections);

        assertThat(counts.onTime()).isEqualTo(counts.accepted()).isGreaterThanOrEqualTo(MESSAGES);
        assertThat(counts.reordered() + counts.duplicated() + counts.corrupt()).isZero();
    }

    @Test
    void shouldStillFindATransportThatReorders() {
        assertThatThrownBy(() -> run(Fault.REORDER, 1)).hasMessageContaining("order");
    }

    private static OpenLoopCounts run(Fault fault, int connections) {
        PeerMonitor monitor = new PeerMonitor() {
            @Override
            public boolean isAlive() {
                return true;
            }

            @Override
            public String serverError() {
                return "";
            }

            @Override
            public void onDeliveryFault(String description) {
                throw new IllegalStateException(description);
            }
        };
        try (WorkerPool pool = new WorkerPool(8, Thread::new);
                LoadFixture rig = new LoadFixture(
                        fault,
                        new EchoHandler(
                                true,
                                ServiceTime.parse("sleep:exponential:500us"),
                                true,
                                Optional.of(new HandOff(
                                        pool,
                                        Guarantees.of(1, Guarantee.ORDERED, Guarantee.DUPLEX),
                                        true,
                                        () -> {}))));
                OpenLoop loop = rig.openLoop(
                        new OpenLoopSettings(
                                Arrivals.parse("burst:8", 5_000, 1),
                                TimeUnit.SECONDS.toNanos(30),
                                connections,
                                ResponseThread.SENDER),
                        monitor)) {
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < MESSAGES; i++) {
                loop.sendNext();
            }
            return loop.endPhase().counts();
        }
    }
}
