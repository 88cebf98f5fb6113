package io.fizeau.bench.fork.load.many;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.load.LoadFixture;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FanOutLoadTest {
    private static final int RECEIVERS = 17;
    private static final int MESSAGES = 200;

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldWaitForEveryReceiversCopyOfEachMessage(ThreadingMode threadingMode) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                FanOutLoad fanOut = new FanOutLoad(rig.clientContext(threadingMode), RECEIVERS)) {
            fanOut.verify(3);
            for (int phase = 0; phase < 2; phase++) {
                fanOut.begin(MessageCheck.SEQUENCE);
                for (int i = 0; i < MESSAGES; i++) {
                    assertThat(fanOut.publish()).isEqualTo(i);
                }
                PhaseCounts counts = fanOut.endPhase();
                assertThat(counts.sent()).isEqualTo(MESSAGES);
                assertThat(counts.outOfOrder()).isZero();
                assertThat(fanOut.drainPerReceiverLatencies().count()).isEqualTo(MESSAGES * RECEIVERS);
                assertThat(fanOut.drainLastReceiverLatencies().count()).isEqualTo(MESSAGES);
            }
        }
    }

    @Test
    void shouldNotSendToClosedConnection() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                FanOutLoad remaining = new FanOutLoad(rig.clientContext(ThreadingMode.CALLER), 2)) {
            try (FanOutLoad departing = new FanOutLoad(rig.clientContext(ThreadingMode.INTERNAL), 3)) {
                departing.verify(2);
            }
            // Same run and phase: the closed connections must neither receive copies nor be waited for.
            remaining.verify(2);
            assertThat(remaining.drainPerReceiverLatencies().count()).isEqualTo(4);
        }
    }

    @Test
    void shouldFailOnCorruptCopy() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.CORRUPT);
                FanOutLoad fanOut = new FanOutLoad(rig.clientContext(ThreadingMode.CALLER), 4)) {
            assertThatThrownBy(() -> fanOut.verify(MESSAGES))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages");
        }
    }

    @Test
    void shouldFailWhenACopyIsMissing() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DROP).withShortTimeout();
                FanOutLoad fanOut = new FanOutLoad(rig.clientContext(ThreadingMode.CALLER), 4)) {
            fanOut.begin(MessageCheck.SEQUENCE);
            assertThatThrownBy(() -> {
                        for (int i = 0; i < MESSAGES; i++) {
                            fanOut.publish();
                        }
                    })
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("no response within 2000 ms");
        }
    }
}
