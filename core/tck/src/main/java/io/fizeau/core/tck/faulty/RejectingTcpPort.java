package io.fizeau.core.tck.faulty;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP port that rejects all input, for the test of protocol violations. Regular connections do not use it. */
final class RejectingTcpPort {
    private final ServerSocket server;
    private final Fault fault;
    private final NodeContext context;
    private final Thread thread;
    private final AtomicLong rejected = new AtomicLong();
    private final List<Socket> tolerated = new CopyOnWriteArrayList<>();

    private RejectingTcpPort(final ServerSocket server, final Fault fault, final NodeContext context) {
        this.server = server;
        this.fault = fault;
        this.context = context;
        this.thread = context.threads().newThread(this::run);
    }

    static RejectingTcpPort open(final HostPort requested, final Fault fault, final NodeContext context) {
        try {
            final ServerSocket server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), requested.port()));
            final RejectingTcpPort port = new RejectingTcpPort(server, fault, context);
            port.thread.start();
            return port;
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.RETRY, "address " + requested.text() + " is in use: choose another", e);
        }
    }

    HostPort address() {
        return new HostPort("127.0.0.1", server.getLocalPort());
    }

    long rejectedCount() {
        return rejected.get();
    }

    void close() {
        try {
            server.close();
            for (final Socket socket : tolerated) {
                socket.close();
            }
            thread.join();
        } catch (final IOException e) {
            context.errors().onError(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!server.isClosed()) {
            try {
                final Socket peerSocket = server.accept();
                if (fault == Fault.TOLERATE_GARBAGE) {
                    tolerated.add(peerSocket);
                } else if (peerSocket.getInputStream().read() >= 0) {
                    rejected.incrementAndGet();
                    peerSocket.close();
                }
            } catch (final IOException e) {
                if (!server.isClosed()) {
                    context.errors().onError(e);
                }
            }
        }
    }
}
