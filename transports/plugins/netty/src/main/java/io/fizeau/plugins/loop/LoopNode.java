package io.fizeau.plugins.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.callback.CallbackNode;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The base class of a node with one Netty event loop for all its listeners and connections. */
public abstract class LoopNode extends CallbackNode {
    private final LoopSettings settings;
    private final LoopDriver driver;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** Creates the event loop. In caller-driven mode, the calling thread becomes its owner. */
    protected LoopNode(final LoopSettings settings, final NodeContext context) {
        super(context, settings.threadingMode());
        this.settings = settings;
        this.driver = settings.threadingMode() == ThreadingMode.CALLER
                ? new CallerEventLoop(settings)
                : new InternalEventLoop(settings, context);
    }

    /** Returns the resolved options. */
    public final LoopSettings settings() {
        return settings;
    }

    /** Returns the driver of the event loop. */
    public final LoopDriver driver() {
        return driver;
    }

    @Override
    public final Listener listen(final Address address, final ConnectionHandler handler) {
        driver.checkThread();
        final InetSocketAddress localAddress = hostPort(address).resolve();
        final Listener listener;
        try {
            listener = bind(localAddress, handler);
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "cannot listen on " + address.text() + ": "
                            + TransportException.messageOf(Objects.requireNonNullElse(e.getCause(), e))
                            + "; choose another port, or 0",
                    e);
        }
        listeners.add(listener);
        return listener;
    }

    @Override
    public final Connection connect(final Address address, final ConnectionHandler handler) {
        driver.checkThread();
        final Connection connection = startConnect(hostPort(address), handler);
        driver.runIo();
        return connection;
    }

    /**
     * Binds a new listener to an address, and blocks until it accepts connections.
     *
     * @throws IOException if the address cannot be bound.
     */
    protected abstract Listener bind(InetSocketAddress address, ConnectionHandler handler) throws IOException;

    /** Registers a connection and starts to connect it, without blocking. */
    protected abstract Connection startConnect(HostPort address, ConnectionHandler handler);

    /** Requests the size of a socket buffer, unless it is 0. */
    protected static void setBuffer(final Channel channel, final ChannelOption<Integer> buffer, final int bytes) {
        if (bytes > 0) {
            channel.config().setOption(buffer, bytes);
        }
    }

    /** Releases what the subclass holds, while the event loop still runs. The default does nothing. */
    protected void beforeLoopCloses() {}

    @Override
    public final void wakeUp() {
        driver.wakeUp();
    }

    @Override
    protected final int pollLibrary(final boolean mayBlock) {
        return driver.poll(mayBlock);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task reports its own errors
    protected final void schedule(final Runnable task, final long delayNs) {
        try {
            driver.eventLoop().schedule(task, delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException expected) {
            // The node is closed.
        }
    }

    @Override
    protected final synchronized void closeLibrary() {
        if (!driver.eventLoop().isTerminated()) {
            listeners.forEach(Listener::close);
            beforeLoopCloses();
            driver.close();
        }
    }

    private static HostPort hostPort(final Address address) {
        if (address instanceof HostPort hostPort) {
            return hostPort;
        }
        throw TransportException.badRequest("this transport needs host:port, not " + address.text());
    }
}
