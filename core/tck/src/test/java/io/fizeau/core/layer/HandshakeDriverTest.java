package io.fizeau.core.layer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.layer.TransformNodeConfig.HandshakeMonitor;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests handshake retransmission under back pressure and loss. */
final class HandshakeDriverTest {
    private static final long LATER_NS = TimeUnit.SECONDS.toNanos(1);

    private int sentCount;
    private int backPressureCount = 1;

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldRetryOnlyBackPressuredMessagesOnReliableTransport(final ThreadingMode mode) {
        final Connection below = connection(mode);
        final HandshakeDriver driver = newDriver(IoModel.POLLED_CONCURRENT, Guarantee.RELIABLE);
        driver.start(below);
        assertThat(sentCount).isZero();

        driver.retransmitIfDue(below, System.nanoTime() + LATER_NS);
        driver.retransmitIfDue(below, System.nanoTime() + 2 * LATER_NS);

        assertThat(sentCount).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldRetransmitOnUnreliableTransport(final ThreadingMode mode) {
        backPressureCount = 0;
        final Connection below = connection(mode);
        final HandshakeDriver driver = newDriver(IoModel.POLLED_CONCURRENT);
        driver.start(below);

        driver.retransmitIfDue(below, System.nanoTime() + LATER_NS);
        driver.retransmitIfDue(below, System.nanoTime() + 2 * LATER_NS);

        assertThat(sentCount).isEqualTo(3);
    }

    @Test
    void shouldNotSendOutsideCallbacksWithoutConcurrentSend() {
        final Connection below = connection(ThreadingMode.INTERNAL);
        final HandshakeDriver driver = newDriver(IoModel.POLLED, Guarantee.RELIABLE);
        driver.start(below);

        driver.retransmitIfDue(below, System.nanoTime() + LATER_NS);

        assertThat(sentCount).isZero();
        assertThat(driver.sendIfPending(below)).isTrue(); // in a callback
        assertThat(sentCount).isEqualTo(1);
    }

    private static HandshakeDriver newDriver(final IoModel ioModel, final Guarantee... below) {
        final NodeContext context = NodeContext.named("test", error -> {});
        final LayerHandshake handshake = new LayerHandshake() {
            @Override
            public int encodeMessage(final MutableDirectBuffer target) {
                return 0;
            }

            @Override
            public HandshakeAction onMessage(final DirectBuffer buffer, final int offset, final int length) {
                return HandshakeAction.IGNORE;
            }
        };
        final TransformNodeConfig config = new TransformNodeConfig(
                new PasswordLayer(),
                Settings.of("password", new PasswordLayer().options(), Map.of()),
                isConnecting -> {
                    throw new AssertionError();
                },
                Guarantees.of(100, below).with(ioModel),
                context,
                new HandshakeMonitor(context, false, false));
        return new HandshakeDriver(handshake, config, new ReentrantLock());
    }

    private Connection connection(final ThreadingMode mode) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "threadingMode" -> mode;
                    case "send" -> send();
                    case "flush" -> SendStatus.ACCEPTED;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private SendStatus send() {
        if (backPressureCount > 0) {
            backPressureCount--;
            return SendStatus.BACK_PRESSURED;
        }
        sentCount++;
        return SendStatus.ACCEPTED;
    }
}
