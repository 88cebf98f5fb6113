package io.fizeau.validation.handwritten;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.SendMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HandWrittenSettingsTest {
    @ParameterizedTest
    @EnumSource
    void shouldParseItsOwnLabel(final HandWrittenType loop) {
        assertThat(HandWrittenType.parse(loop.label())).isEqualTo(loop);
    }

    @Test
    void shouldListTheKnownLoops() {
        assertThatThrownBy(() -> HandWrittenType.parse("tcp-fast"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("loop=tcp-fast")
                .hasMessageContaining("tcp-blocking, tcp-nio, aeron-udp, aeron-ipc");
    }

    @Test
    void shouldReportMessageSizeLimits() {
        assertThatThrownBy(() -> new HandWrittenSettings(HandWrittenType.TCP_NIO, false, SendMode.EACH, 31))
                .hasMessageContaining("messageBytes=31")
                .hasMessageContaining("from 32");
        assertThatThrownBy(() -> new HandWrittenSettings(HandWrittenType.AERON_UDP, false, SendMode.EACH, 1_377))
                .hasMessageContaining("to 1376")
                .hasMessageContaining("aeron-udp");
    }

    @Test
    void shouldRejectUnsupportedOneWayHandWritten() {
        assertThatThrownBy(() -> new HandWrittenSettings(HandWrittenType.TCP_BLOCKING, true, SendMode.BATCHED, 32))
                .hasMessageContaining("tcp-blocking has no one-way loop");
    }

    @ParameterizedTest
    @EnumSource
    void shouldAcknowledgeBeforeTheWindowIsFull(final SendMode sends) {
        for (int messageBytes = 32; messageBytes <= 64 << 10; messageBytes *= 2) {
            final HandWrittenSettings settings =
                    new HandWrittenSettings(HandWrittenType.TCP_NIO, true, sends, messageBytes);
            assertThat(settings.creditInterval()).isBetween(1, settings.windowSize() / 2);
            assertThat(settings.burstSize(1_820)).isBetween(1, settings.windowSize());
        }
    }
}
