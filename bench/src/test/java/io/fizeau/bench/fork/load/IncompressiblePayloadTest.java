package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.registry.ConfiguredTransport;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class IncompressiblePayloadTest {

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
