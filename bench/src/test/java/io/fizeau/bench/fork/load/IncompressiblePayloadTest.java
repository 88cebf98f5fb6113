package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.transports.layer.CompressionLayer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class IncompressiblePayloadTest {

    @Test
    void shouldRepeatAPayloadOnlyIfNoLayerCompresses() {
        assertThat(repeatsPayload("tcp-nio+crc32c+batch")).isTrue();
        assertThat(Transports.installed().layers().values())
                .filteredOn(CompressionLayer.class::isInstance)
                .isNotEmpty()
                .noneMatch(layer -> repeatsPayload("tcp-nio+" + layer.name() + "+crc32c"));
    }

    private static boolean repeatsPayload(String spec) {
        MessageSource source = new LoadSettings(
                        64, Transports.installed().resolve(spec).guarantees(), IdleMode.YIELD, Long.MAX_VALUE)
                .newRequestSource(1);
        long word = source.next(64).getLong(56);
        source.onSent(64);
        return source.next(64).getLong(56) == word;
    }

    @Nested
    class OfClosedLoop extends IncompressibleLoadContract {

        @Override
        protected void send(ConfiguredTransport transport, ClientContext context, int messages) {
            try (ClosedLoop loop = new ClosedLoop(context)) {
                loop.begin(MessageCheck.SEQUENCE);
                repeat(messages, loop::recordedRoundTrip);
            }
        }

        @Test
        void shouldNotShrinkAcrossGeneratedResponses() {
            Workload workload = Workload.ofParams("32/4001@50%+32/9000@50%", Workload.RANDOM_PAYLOAD);

            assertCapturesIncompressible(capture(4_001, 9_000, workload, 64), 16, 4_001);
        }
    }

    @Nested
    class OfOpenLoop extends IncompressibleLoadContract {

        @Override
        protected void send(ConfiguredTransport transport, ClientContext context, int messages) {
            final OpenLoopSettings open =
                    new OpenLoopSettings(Arrivals.parse("constant", 10_000, 1), TIMEOUT_NS, 1, ResponseThread.SENDER);
            try (OpenLoop loop = new OpenLoop(context, open, Thread::new)) {
                loop.begin(MessageCheck.SEQUENCE);
                repeat(messages, loop::sendNext);
            }
        }
    }

    @Nested
    class OfStream extends IncompressibleLoadContract {

        @Override
        int messageCount(int messageBytes) {
            return MAX_BATCH_BYTES / messageBytes;
        }

        @Override
        protected void send(ConfiguredTransport transport, ClientContext context, int messages) {
            try (CreditBasedStream stream = new CreditBasedStream(context)) {
                stream.begin(MessageCheck.SEQUENCE);
                stream.advance(messages);
            }
        }
    }
}
