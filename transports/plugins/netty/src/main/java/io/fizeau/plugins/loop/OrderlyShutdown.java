package io.fizeau.plugins.loop;

import io.netty.channel.EventLoop;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A factory for one I/O handler, which closes its channels before the event loop shuts down rather than during the shutdown.
 *
 * <p>This avoids a heap corruption in Netty 4.2.21. Its io_uring handler signals its eventfd on each call of
 * {@code prepareToDestroy}, and frees the buffer of the eventfd read without waiting for that read. With the channels
 * closed beforehand, the call can be skipped, so nothing completes the read.
 */
final class OrderlyShutdown implements IoHandlerFactory {
    private static final int MIN_PURGE_SIZE = 1_024;

    private final IoHandlerFactory factory;
    private final List<RegisteredHandle> handles = new ArrayList<>(); // event loop only, as is purgeSize
    private int purgeSize = MIN_PURGE_SIZE;

    OrderlyShutdown(final IoType io) {
        this.factory = io.handlerFactory();
    }

    @Override
    public IoHandler newHandler(final ThreadAwareExecutor executor) {
        return new TrackingHandler(factory.newHandler(executor));
    }

    /** Starts to close all channels, and returns a future that completes when they are deregistered. Thread-safe. */
    Future<?> closeChannels(final EventLoop eventLoop) {
        final Promise<Boolean> closed = eventLoop.newPromise();
        eventLoop.execute(() -> closeChannels(eventLoop, closed));
        return closed;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task completes the promise
    private void closeChannels(final EventLoop eventLoop, final Promise<Boolean> closed) {
        purge();
        if (handles.isEmpty()) {
            closed.setSuccess(true);
            return;
        }
        try {
            for (final RegisteredHandle registered : List.copyOf(handles)) {
                registered.handle().close();
            }
            eventLoop.schedule(() -> closeChannels(eventLoop, closed), 1, TimeUnit.MILLISECONDS);
        } catch (final Exception e) {
            closed.setFailure(e);
        }
    }

    private void purge() {
        handles.removeIf(registered -> !registered.registration().isValid());
        purgeSize = Math.max(MIN_PURGE_SIZE, 2 * handles.size());
    }

    private record RegisteredHandle(IoHandle handle, IoRegistration registration) {}

    private final class TrackingHandler implements IoHandler {
        private final IoHandler handler;

        TrackingHandler(final IoHandler handler) {
            this.handler = handler;
        }

        @Override
        public IoRegistration register(final IoHandle handle) throws Exception {
            if (handles.size() >= purgeSize) {
                purge();
            }
            final IoRegistration registration = handler.register(handle);
            handles.add(new RegisteredHandle(handle, registration));
            return registration;
        }

        @Override
        public void prepareToDestroy() {
            // The channels are already closed.
        }

        @Override
        public void initialize() {
            handler.initialize();
        }

        @Override
        public int run(final IoHandlerContext context) {
            return handler.run(context);
        }

        @Override
        public void wakeup() {
            handler.wakeup();
        }

        @Override
        public boolean isCompatible(final Class<? extends IoHandle> handleType) {
            return handler.isCompatible(handleType);
        }

        @Override
        public void destroy() {
            handler.destroy();
        }
    }
}
