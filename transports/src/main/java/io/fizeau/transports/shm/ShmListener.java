package io.fizeau.transports.shm;

import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.transports.loop.PolledListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Accepts connections for a node. */
final class ShmListener extends PolledListener {
    private final ShmNode node;
    private final ListenerDirectory directory;

    ShmListener(final ShmNode node, final ListenerDirectory directory, final ConnectionHandler handler) {
        super(node, directory.address(), handler);
        this.node = node;
        this.directory = directory;
    }

    @Override
    protected int accept() {
        int requestCount = 0;
        try {
            if (directory.pollDoorbell()) {
                for (final Path requestPath : directory.pendingRequests()) {
                    requestCount++;
                    accept(requestPath);
                }
            }
        } catch (final NoSuchFileException e) {
            return requestCount; // closed concurrently
        } catch (final IOException e) {
            node.report("stopped listening at " + address().text() + ": " + e);
            close();
        }
        return requestCount;
    }

    private void accept(final Path requestPath) {
        ProcessMonitor monitor = null;
        try {
            final RendezvousFile requestFile = RendezvousFile.read(requestPath, RendezvousFileKind.CONNECTION);
            if (requestFile.maxMessageBytes() != node.maxMessageBytes()) {
                throw new IOException("the peer's maxMessage is " + requestFile.maxMessageBytes()
                        + ", but the local value is " + node.maxMessageBytes());
            }
            monitor = node.acquireMonitor(requestFile.owner());
            final ShmRings rings;
            try (SealedMemory memory = requestFile.openMemory()) {
                rings = ShmRings.map(memory, requestFile.maxMessageBytes(), true);
            }
            node.onAccepted(this, rings, monitor);
        } catch (final IOException e) {
            if (monitor != null) {
                node.releaseMonitor(monitor);
            }
            if (!(e instanceof NoSuchFileException)) { // otherwise the client has given up or died
                onRejected();
                node.reportRejected("a peer", address(), e.getMessage());
            }
        }
        try {
            Files.deleteIfExists(requestPath);
        } catch (final IOException e) {
            node.reportRejected("a peer", address(), "the peer's request file cannot be deleted: " + e);
        }
    }

    @Override
    public void close() {
        directory.close();
        node.remove(this);
        node.unmap(directory::tryUnmap);
    }
}
