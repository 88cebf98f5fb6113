package io.fizeau.transports.shm;

import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.transports.loop.PollingNode.PolledListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Accepts connections for a node. */
final class ShmListener extends PolledListener {
    private final ShmNode node;
    private final ListenerFolder folder;

    ShmListener(final ShmNode node, final ListenerFolder folder, final ConnectionHandler handler) {
        super(node, folder.address(), handler);
        this.node = node;
        this.folder = folder;
    }

    @Override
    protected int accept() {
        int count = 0;
        try {
            if (folder.hasRung()) {
                for (final Path request : folder.requests()) {
                    count++;
                    accept(request);
                }
            }
        } catch (final NoSuchFileException e) {
            return count; // closed by another thread meanwhile
        } catch (final IOException e) {
            node.report("cannot listen at " + address().text() + " any more: " + e);
            close();
        }
        return count;
    }

    private void accept(final Path request) {
        ProcessWatch watch = null;
        try {
            final RendezvousFile offer = RendezvousFile.read(request, RendezvousFile.Kind.CONNECTION);
            if (offer.maxMessageBytes() != node.maxMessageBytes()) {
                throw new IOException(
                        "its maxMessage is " + offer.maxMessageBytes() + ", and here it is " + node.maxMessageBytes());
            }
            watch = node.watch(offer.maker());
            final Rings rings;
            try (SealedMemory memory = offer.memory()) {
                rings = Rings.map(memory, offer.maxMessageBytes(), true);
            }
            node.accepted(this, rings, watch);
        } catch (final IOException e) {
            if (watch != null) {
                node.unwatch(watch);
            }
            if (!(e instanceof NoSuchFileException)) { // else its maker has given up, or died
                onRejected();
                node.reportRefused("a peer", address(), e.getMessage());
            }
        }
        try {
            Files.deleteIfExists(request);
        } catch (final IOException e) {
            node.reportRefused("a peer", address(), "its request cannot be deleted: " + e);
        }
    }

    @Override
    public void close() {
        folder.close();
        node.forget(this);
        node.unmap(folder::tryFree);
    }
}
