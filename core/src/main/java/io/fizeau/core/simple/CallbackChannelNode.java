package io.fizeau.core.simple;

import io.fizeau.core.address.Address;
import io.fizeau.core.callback.CallbackConnection;
import io.fizeau.core.callback.CallbackNode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.OwnerThread;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.ThreadRole;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The node of a {@link SimpleTransport} whose library delivers. The handlers run on the library's threads. Thread-safe. */
final class CallbackChannelNode extends CallbackNode {
    private static final long FLUSH_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final PluginCalls plugin;
    private final List<AcceptorListener> listeners = new CopyOnWriteArrayList<>();

    /** Closes the channels. A library's close may wait for its threads, so it must not run on one of them. */
    private final OwnerThread closer;

    CallbackChannelNode(final PluginCalls plugin) {
        super(plugin.context, ThreadingMode.INTERNAL);
        this.plugin = plugin;
        this.closer = new OwnerThread(plugin.context.threads(ThreadRole.worker("closer")));
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final AcceptorListener listener = new AcceptorListener(plugin, address, ThreadingMode.INTERNAL, Runnable::run);
        listeners.add(listener);
        listener.acceptor.bind(channel -> {
            if (listener.tryAccept()) {
                add(new CallbackChannelConnection(channel, listener.address(), handler, listener))
                        .open();
            } else {
                closeLater(() -> plugin.close(channel::close));
            }
        });
        return listener;
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final MessageChannel channel = plugin.connect(address);
        final CallbackChannelConnection connection = add(new CallbackChannelConnection(
                channel == null ? PluginCalls.unreachableChannel() : channel, address, handler, null));
        if (channel == null) {
            connection.dispatchClose(CloseReason.UNREACHABLE);
        } else {
            connection.open();
        }
        return connection;
    }

    private void closeLater(final Runnable task) {
        try {
            closer.execute(task);
        } catch (final RejectedExecutionException nodeIsClosed) {
            task.run();
        }
    }

    @Override
    protected void closeLibrary() {
        listeners.forEach(Listener::close);
        closer.close();
        plugin.joinThreads();
    }

    /** The connection of one channel. The writer's monitor serializes the calls to the channel. */
    private final class CallbackChannelConnection extends CallbackConnection implements ChannelSink {
        private final MessageChannel channel;
        private final ChannelWriter writer;
        private final @Nullable AcceptorListener listener;
        private final AtomicLong receivedCount = new AtomicLong();
        private final AtomicBoolean hasFailed = new AtomicBoolean();
        private final Runnable flushRetry = this::retryFlush;
        private boolean isFlushScheduled; // guarded by writer
        private volatile @Nullable Thread lastSender; // written under writer

        CallbackChannelConnection(
                final MessageChannel channel,
                final Address remoteAddress,
                final ConnectionHandler handler,
                final @Nullable AcceptorListener listener) {
            super(
                    CallbackChannelNode.this,
                    remoteAddress,
                    plugin.guarantees.maxMessageBytes(),
                    handler,
                    listener != null);
            this.channel = channel;
            this.writer = plugin.newWriter(channel);
            this.listener = listener;
        }

        void open() {
            dispatchOpen();
            flushCallbackSends();
            channel.bind(this);
        }

        @Override
        protected SendStatus write(final DirectBuffer buffer, final int offset, final int length) {
            synchronized (writer) {
                lastSender = Thread.currentThread();
                return retryIfStalled(writer.send(buffer, offset, length));
            }
        }

        @Override
        public SendStatus flush() {
            synchronized (writer) {
                return lifecycle.isOpen() ? retryIfStalled(writer.flush()) : lifecycle.notOpenStatus();
            }
        }

        @Override
        public SendStatus shutdownOutput() {
            synchronized (writer) {
                return lifecycle.isOpen() ? writer.shutdownOutput(receivedCount.get()) : lifecycle.notOpenStatus();
            }
        }

        @Override
        public Map<String, Long> counters() {
            synchronized (writer) {
                return writer.counters();
            }
        }

        private SendStatus retryIfStalled(final SendStatus status) {
            if (writer.isStalled() && !isFlushScheduled) {
                isFlushScheduled = true;
                schedule(flushRetry, FLUSH_RETRY_NS);
            }
            return status;
        }

        private void retryFlush() {
            synchronized (writer) {
                isFlushScheduled = false;
                flush();
            }
        }

        /** Does not take the lock if another thread sends, whose batch this must neither wait for nor cut short. */
        @Override
        protected void flushCallbackSends() {
            if (lastSender == Thread.currentThread()) {
                synchronized (writer) {
                    if (!writer.isStalled()) {
                        flush();
                    }
                }
            }
        }

        @Override
        public void onMessage(final DirectBuffer message, final int offset, final int length) {
            receivedCount.lazySet(receivedCount.get() + 1);
            dispatchMessage(message, offset, length);
            flushCallbackSends();
        }

        @Override
        public void onMessage(final byte[] message) {
            receivedCount.lazySet(receivedCount.get() + 1);
            dispatchMessage(message);
            flushCallbackSends();
        }

        @Override
        public void onFailure(final Exception cause) {
            if (state() != ConnectionState.CLOSED && hasFailed.compareAndSet(false, true)) {
                dispatchClose(plugin.report(cause, listener));
            }
        }

        @Override
        protected void disconnect() {
            closeLater(() -> {
                synchronized (writer) {
                    writer.close();
                }
                plugin.close(channel::close);
                if (listener != null) {
                    listener.release();
                }
            });
        }
    }
}
