package io.fizeau.validation.fault;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.ControlFrameType;
import io.fizeau.bench.protocol.SequenceTracker;
import io.fizeau.core.address.Address;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Acknowledges a stream's messages without sending them, so that only the harness is measured. */
public final class BypassLayer implements Layer {
    private static final int MESSAGES_PER_CREDIT = 4096;

    @Override
    public String name() {
        return "bypass";
    }

    @Override
    public String description() {
        return "bypasses the transport, for tests";
    }

    @Override
    public Guarantees guarantees(Settings settings, Guarantees underlying) {
        return underlying;
    }

    @Override
    public Node wrap(Settings settings, Guarantees guarantees, Node node, NodeContext context) {
        return new Node() {
            @Override
            public Listener listen(Address address, ConnectionHandler handler) {
                return node.listen(address, handler);
            }

            @Override
            public Connection connect(Address address, ConnectionHandler handler) {
                return new Sink(address, handler, context);
            }

            @Override
            public int poll(int limit) {
                return 0;
            }

            @Override
            public void close() {
                node.close();
            }
        };
    }

    private static final class Sink extends BaseConnection {
        private final UnsafeBuffer credit = new UnsafeBuffer(new byte[ControlFrame.FRAME_BYTES]);
        private final SequenceTracker sequences = new SequenceTracker();
        private final ConnectionHandler handler;
        private int runId;
        private int phase;

        Sink(Address address, ConnectionHandler handler, NodeContext context) {
            super(address, ThreadingMode.CALLER, Integer.MAX_VALUE, handler, context.errors(), false);
            this.handler = handler;
            lifecycle.open();
        }

        @Override
        public SendStatus send(DirectBuffer buffer, int offset, int length) {
            if (ControlFrame.isControl(buffer, offset, length)) {
                if (ControlFrame.type(buffer, offset) == ControlFrameType.BEGIN) {
                    runId = ControlFrame.targetRun(buffer, offset);
                    phase = ControlFrame.targetPhase(buffer, offset);
                    sequences.reset();
                }
                acknowledge(BenchmarkFrame.sequence(buffer, offset));
            } else if (sequences.onMessage(sequences.nextSequence())
                    && sequences.nextSequence() % MESSAGES_PER_CREDIT == 0) {
                acknowledge(-1);
            }
            return SendStatus.ACCEPTED;
        }

        private void acknowledge(long requestId) {
            ControlFrame.writeProgress(credit, requestId, runId, phase, sequences, 0, 0);
            handler.onMessage(this, credit, 0, credit.capacity());
        }

        @Override
        public SendStatus flush() {
            return SendStatus.ACCEPTED;
        }

        @Override
        public int poll(int limit) {
            return 0;
        }

        @Override
        protected void release() {}
    }
}
