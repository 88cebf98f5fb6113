package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.LoadFixture;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.transports.link.ImpairedHop;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class FanOutLoadIT {
    private static final int SUBSCRIBERS = 5;
    private static final int MESSAGES = 200;

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldRecordEveryCopyAndOneLastCopyPerMessage(ThreadingMode threadingMode) {
        try (LoadFixture fixture = LoadFixture.withEchoServer(Fault.NONE);
                FanOutLoad load = load(fixture, threadingMode, "none")) {
            load.verify(3);
            for (int phase = 0; phase < 2; phase++) {
                FanOutReport report = runPhase(load);
                long scheduled = report.counts().scheduled();

                assertThat(scheduled).isGreaterThanOrEqualTo(MESSAGES);
                assertThat(report.counts().onTime()).isEqualTo(scheduled);
                assertThat(report.anyCopy().count()).isEqualTo(scheduled * SUBSCRIBERS);
                assertThat(report.lastCopy().responseTime().maxNs())
                        .isEqualTo(report.anyCopy().maxNs());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldServeTheOthersWhileTheSlowSubscriberRefusesMessages(ThreadingMode threadingMode) {
        try (LoadFixture fixture = LoadFixture.withEchoServer(Fault.NONE);
                FanOutLoad load = load(fixture, threadingMode, "1:drop")) {
            FanOutReport report = runPhase(load);
            long scheduled = report.counts().scheduled();
            BadSubscriberReport slow = report.bad().orElseThrow();

            assertThat(report.counts().onTime()).isEqualTo(scheduled);
            assertThat(report.anyCopy().count()).isEqualTo(scheduled * SUBSCRIBERS);
            assertThat(slow.backlog() + slow.lost()).isBetween(scheduled - 10, scheduled - 1);
        }
    }

    @Test
    void shouldFailOnACorruptCopy() {
        try (LoadFixture fixture = LoadFixture.withEchoServer(Fault.CORRUPT);
                FanOutLoad load = load(fixture, ThreadingMode.CALLER, "none")) {
            assertThatThrownBy(() -> load.verify(MESSAGES))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages");
        }
    }

    @Test
    void shouldCountLostCopiesAsTheDeadline() {
        try (LoadFixture fixture = LoadFixture.withEchoServer(Fault.DROP).without(Guarantee.RELIABLE);
                FanOutLoad load = load(fixture, ThreadingMode.CALLER, "none")) {
            FanOutReport report = runPhase(load);

            assertThat(report.counts().lost()).isPositive();
            assertThat(report.missingCopies())
                    .isBetween(report.counts().lost(), report.counts().lost() * SUBSCRIBERS);
            assertThat(report.lastCopy().responseTime().count())
                    .isEqualTo(report.counts().scheduled());
        }
    }

    private static FanOutReport runPhase(FanOutLoad load) {
        load.begin(MessageCheck.SEQUENCE);
        for (int i = 0; i < MESSAGES; i++) {
            load.publish();
        }
        load.finish();
        return load.report();
    }

    private static FanOutLoad load(LoadFixture fixture, ThreadingMode threadingMode, String slowSubscriber) {
        FanOutSettings settings = new FanOutSettings(
                Arrivals.parse("constant", 5_000, 0),
                TimeUnit.SECONDS.toNanos(2),
                SUBSCRIBERS,
                SlowSubscription.parse(slowSubscriber),
                ImpairedHop.SHARED,
                false);
        return new FanOutLoad(new FanOutNetwork(fixture.clientContext(threadingMode)), settings, 10);
    }
}
