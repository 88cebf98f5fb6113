package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Plants one fault over all the handlers that it wraps. It spares control frames. Thread-safe. */
public final class FaultPlanter {

    private final SingleFault fault;
    private final BooleanSupplier isDue;
    private final Runnable onPlanted;
    private final AtomicBoolean isClaimed = new AtomicBoolean();
    private volatile boolean isPlanted;

    /** Creates a planter that hits the first message at whose arrival the condition holds. */
    public FaultPlanter(SingleFault fault, BooleanSupplier isDue, Runnable onPlanted) {
        this.onPlanted = onPlanted;
        this.fault = fault;
        this.isDue = isDue;
    }

    private void markPlanted() {
        isPlanted = true;
        onPlanted.run();
    }

    /**
     * Wraps the handlers of the node's accepted connections if {@code atServer}, or else of those that it opens. The node
     * must deliver within {@link Node#poll}.
     */
    public Node wrap(Node node, boolean atServer) {
        return new Node() {
            private final List<PlantingHandler> handlers = new CopyOnWriteArrayList<>();

            private ConnectionHandler register(ConnectionHandler handler) {
                PlantingHandler planting = new PlantingHandler(handler);
                if (fault == SingleFault.SWAP) { // a cold start opens thousands of connections, and has no swap
                    handlers.add(planting);
                }
                return planting;
            }

            @Override
            public Listener listen(Address address, ConnectionHandler handler) {
                return node.listen(address, atServer ? register(handler) : handler);
            }

            @Override
            public Connection connect(Address address, ConnectionHandler handler) {
                return node.connect(address, atServer ? handler : register(handler));
            }

            @Override
            public int poll(int limit) {
                handlers.forEach(PlantingHandler::releaseIfOverdue);
                return node.poll(limit);
            }

            @Override
            public void close() {
                node.close();
            }
        };
    }

    ConnectionHandler wrap(ConnectionHandler handler) {
        return new PlantingHandler(handler);
    }

    private final class PlantingHandler implements ConnectionHandler {

        private final ConnectionHandler handler;
        private final UnsafeBuffer held = new UnsafeBuffer(new byte[0]);
        private volatile @Nullable Connection holder;

        PlantingHandler(ConnectionHandler handler) {
            this.handler = handler;
        }

        @Override
        public Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length) {
            if (connection.equals(holder)) {
                return overtake(connection, buffer, offset, length);
            }
            if (isClaimed.get()
                    || ControlFrame.isControl(buffer, offset, length)
                    || !isDue.getAsBoolean()
                    || isClaimed.getAndSet(true)) {
                return handler.onMessage(connection, buffer, offset, length);
            }
            return switch (fault) {
                case LOSS -> {
                    markPlanted();
                    yield Delivery.CONSUMED;
                }
                case DUPLICATE -> {
                    if (handler.onMessage(connection, buffer, offset, length) == Delivery.RETRY) {
                        isClaimed.set(false);
                        yield Delivery.RETRY;
                    }
                    markPlanted();
                    yield handler.onMessage(connection, buffer, offset, length);
                }
                case SWAP -> {
                    held.wrap(new byte[length]);
                    held.putBytes(0, buffer, offset, length);
                    holder = connection;
                    yield Delivery.CONSUMED;
                }
            };
        }

        /** Gives up a swap whose message was the connection's last: holding it any longer would plant a loss. */
        void releaseIfOverdue() {
            Connection connection = holder;
            if (connection != null
                    && !isDue.getAsBoolean()
                    && handler.onMessage(connection, held, 0, held.capacity()) != Delivery.RETRY) {
                holder = null;
            }
        }

        /** Delivers the held message after the next one, but before a control frame. */
        private Delivery overtake(Connection connection, DirectBuffer buffer, int offset, int length) {
            if (!isPlanted && !ControlFrame.isControl(buffer, offset, length)) {
                if (handler.onMessage(connection, buffer, offset, length) == Delivery.RETRY) {
                    return Delivery.RETRY;
                }
                markPlanted();
            }
            if (handler.onMessage(connection, held, 0, held.capacity()) == Delivery.RETRY) {
                return Delivery.RETRY;
            }
            holder = null;
            if (isPlanted) {
                return Delivery.CONSUMED;
            }
            isClaimed.set(false);
            return handler.onMessage(connection, buffer, offset, length);
        }

        @Override
        public void onOpen(Connection connection) {
            handler.onOpen(connection);
        }

        @Override
        public void onClosed(Connection connection, CloseReason reason) {
            handler.onClosed(connection, reason);
        }
    }
}
