package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.usage.Usage;
import io.fizeau.bench.common.usage.UsageCounter;
import io.fizeau.bench.common.usage.UsageMeter;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EchoHandlerServiceTest {
    private static final int ROUND_TRIPS = 50;

    /** The full service times would exceed the timeout many times. */
    @Test
    void shouldShortenTheServiceTimeDuringTheWarmUp() {
        EchoHandler handler = new EchoHandler(true, ServiceTime.parse("sleep:10s"), true);
        handler.setWarmingUp(true);

        assertThat(exchange(handler).get(UsageCounter.HANDLER_WAITS)).isEqualTo(ROUND_TRIPS);
    }

    @Test
    void shouldRelateTheBlockedTimeToThatOfTheDeliveringThread() {
        Usage usage = exchange(new EchoHandler(true, ServiceTime.parse("sleep:100us"), true));

        assertThat(usage.get(UsageCounter.HANDLER_THREAD_NS))
                .isBetween(usage.get(UsageCounter.HANDLER_BLOCKED_NS), usage.get(UsageCounter.ELAPSED_NS));
    }

    @Test
    void shouldServeEachRequestOnceIfTheTransportProcessesItAhead() {
        EchoHandler echo = new EchoHandler(true, ServiceTime.parse("sleep:100us"), true);

        Usage usage = exchange(new ConnectionHandler() {
            @Override
            public void onOpen(Connection connection) {
                echo.onOpen(connection);
            }

            @Override
            public Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length) {
                echo.process(connection, buffer, offset, length);
                return echo.onMessage(connection, buffer, offset, length);
            }
        });

        assertThat(usage.get(UsageCounter.HANDLER_WAITS)).isEqualTo(ROUND_TRIPS);
        assertThat(usage.get(UsageCounter.HANDLER_THREAD_NS)).isZero();
    }

    private static Usage exchange(ConnectionHandler handler) {
        try (UsageMeter meter = new UsageMeter(WaitModel.CALLER_POLLS, new PinnedThreads("test", CpuSet.of()));
                LoadFixture rig = new LoadFixture(Fault.NONE, handler);
                ClosedLoop loop = rig.closedLoop()) {
            meter.setRunning(true);
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < ROUND_TRIPS; i++) {
                loop.roundTrip();
            }
            loop.endPhase();
            return meter.total();
        }
    }
}
