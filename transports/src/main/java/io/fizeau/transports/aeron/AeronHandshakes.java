package io.fizeau.transports.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The pending handshakes of a node. Used by the polling thread only.
 *
 * <p>A client adds a publication and sends CONNECT. Its connection opens when an image on its response subscription
 * starts with an ACCEPT message that carries the client's token.
 *
 * <p>A server reads the first message of each new image. If that message is CONNECT, the server adds a publication to
 * the response channel that the message names. The server's connection opens once the ACCEPT message has been offered
 * successfully to that publication.
 */
final class AeronHandshakes {
    private final AeronNode node;
    private final AeronMedium medium;
    private final AeronNodeConfig config;
    private final DeferredCloseQueue closeQueue;
    private final AeronHandshakeCodec codec = new AeronHandshakeCodec();
    private final SplittableRandom tokenGenerator = new SplittableRandom();
    private final List<NewImage> newImages = new ArrayList<>();
    private final List<ClientHandshake> clientHandshakes = new ArrayList<>();
    private final List<ServerHandshake> serverHandshakes = new ArrayList<>();

    AeronHandshakes(
            final AeronNode node,
            final AeronMedium medium,
            final AeronNodeConfig config,
            final DeferredCloseQueue closeQueue) {
        this.node = node;
        this.medium = medium;
        this.config = config;
        this.closeQueue = closeQueue;
    }

    boolean isEmpty() {
        return newImages.isEmpty() && clientHandshakes.isEmpty() && serverHandshakes.isEmpty();
    }

    /** Starts the handshake of a client connection. */
    void start(final AeronConnection connection, final AeronTarget target) {
        final DriverClient driverClient = connection.driverClient;
        final String channel = medium.channel(target);
        if (driverClient == null
                || (medium.sharesServerDriver()
                        && !AeronEndpoints.isClaimed(driverClient.aeron, channel, target.streamId()))) {
            connection.markUnreachable();
            return;
        }
        clientHandshakes.add(new ClientHandshake(connection, driverClient, target, channel));
    }

    /** Registers a new image of a listener or of a response subscription. */
    void onImage(final Image image, final Supplier<@Nullable AeronListener> listenerSupplier) {
        newImages.add(new NewImage(image, listenerSupplier, newDeadlineNs()));
    }

    /** Advances all handshakes, and returns the number of steps that completed or failed. */
    int advance(final long nowNs) {
        if (isEmpty()) {
            return 0;
        }
        int completedCount = 0;
        for (int i = newImages.size() - 1; i >= 0; i--) {
            completedCount += tryComplete(newImages.get(i), nowNs) ? removeAt(newImages, i) : 0;
        }
        for (int i = serverHandshakes.size() - 1; i >= 0; i--) {
            completedCount += tryComplete(serverHandshakes.get(i), nowNs) ? removeAt(serverHandshakes, i) : 0;
        }
        for (int i = clientHandshakes.size() - 1; i >= 0; i--) {
            completedCount += tryComplete(clientHandshakes.get(i), nowNs) ? removeAt(clientHandshakes, i) : 0;
        }
        return completedCount;
    }

    /** Aborts all handshakes. */
    void clear() {
        newImages.clear();
        serverHandshakes.forEach(handshake -> closeQueue.add(handshake.publication, null));
        serverHandshakes.clear();
        clientHandshakes.forEach(handshake -> closeQueue.add(handshake.publication, null));
        clientHandshakes.clear();
    }

    private boolean tryComplete(final NewImage newImage, final long nowNs) {
        final Image image = newImage.image;
        if (image.isClosed()) {
            return true;
        }
        final AeronListener listener = newImage.listenerSupplier.get();
        switch (codec.read(image)) {
            case NONE -> {
                if (nowNs - newImage.deadlineNs < 0) {
                    return false;
                }
                reject(image, listener);
            }
            case CONNECT -> {
                if (listener == null || listener.isClosed()) {
                    reject(image, listener);
                } else {
                    serverHandshakes.add(new ServerHandshake(image, listener));
                }
            }
            case ACCEPT -> {
                final ClientHandshake handshake = listener == null ? findAwaitingAccept(codec.token()) : null;
                if (handshake == null) {
                    reject(image, listener);
                } else {
                    handshake.image = image;
                }
            }
            default -> reject(image, listener);
        }
        return true;
    }

    private boolean tryComplete(final ServerHandshake handshake, final long nowNs) {
        final DriverClient driverClient = handshake.listener.driverClient();
        if (handshake.image.isClosed() || driverClient.isClosed() || nowNs - handshake.deadlineNs >= 0) {
            if (handshake.publication == null && !driverClient.isClosed()) {
                driverClient.aeron.asyncRemovePublication(handshake.registrationId);
            }
            closeQueue.add(handshake.publication, handshake.image);
            return true;
        }
        if (handshake.publication == null) {
            try {
                handshake.publication = driverClient.aeron.getExclusivePublication(handshake.registrationId);
            } catch (final RuntimeException e) {
                node.errorHandler()
                        .onError(driverClient.translateError(
                                "cannot accept "
                                        + handshake.connection.remoteAddress().text(),
                                e));
                reject(handshake.image, null);
                return true;
            }
        }
        final ExclusivePublication publication = handshake.publication;
        if (publication == null || !codec.sendAccept(publication, handshake.token)) {
            return false;
        }
        handshake.listener.onAccepted();
        node.add(handshake.connection);
        handshake.connection.open(driverClient.newSender(publication, config), handshake.image);
        return true;
    }

    private boolean tryComplete(final ClientHandshake handshake, final long nowNs) {
        final AeronConnection connection = handshake.connection;
        if (connection.state() == ConnectionState.CONNECTING
                && (handshake.driverClient.isClosed() || nowNs - handshake.deadlineNs >= 0)) {
            connection.close(CloseReason.UNREACHABLE);
        }
        if (connection.state() == ConnectionState.CLOSED) {
            closeQueue.add(handshake.publication, handshake.image);
            return true;
        }
        if (!handshake.isConnectSent) {
            handshake.isConnectSent = codec.sendConnect(
                    handshake.publication,
                    handshake.token,
                    handshake.responseSubscription.port(),
                    handshake.responseSubscription.streamId());
        }
        final Image image = handshake.image;
        if (image == null) {
            return false;
        }
        connection.open(handshake.driverClient.newSender(handshake.publication, config), image);
        return true;
    }

    private @Nullable ClientHandshake findAwaitingAccept(final long token) {
        for (final ClientHandshake handshake : clientHandshakes) {
            if (handshake.token == token && handshake.isConnectSent && handshake.image == null) {
                return handshake;
            }
        }
        return null;
    }

    private void reject(final Image image, final @Nullable AeronListener listener) {
        if (listener != null) {
            listener.onRejected();
        }
        try {
            image.reject("the stream does not start with a valid Fizeau handshake");
        } catch (final RuntimeException e) {
            node.errorHandler().onError(e);
        }
    }

    private long newDeadlineNs() {
        return System.nanoTime() + config.connectTimeoutNs();
    }

    private static int removeAt(final List<?> list, final int index) {
        list.remove(index);
        return 1;
    }

    /** An image whose first message has not been read yet. */
    private record NewImage(Image image, Supplier<@Nullable AeronListener> listenerSupplier, long deadlineNs) {}

    /** The server side of a pending handshake. */
    private final class ServerHandshake {
        private final AeronListener listener;
        private final Image image;
        private final AeronConnection connection;
        private final long registrationId;
        private final long token = codec.token();
        private final long deadlineNs = newDeadlineNs();
        private @Nullable ExclusivePublication publication;

        /** Creates the handshake for the CONNECT message that {@link #codec} has just decoded. */
        ServerHandshake(final Image image, final AeronListener listener) {
            final DriverClient driverClient = listener.driverClient();
            final String sourceIdentity = image.sourceIdentity();
            final int streamId = codec.streamId();
            this.listener = listener;
            this.image = image;
            this.connection = new AeronConnection(
                    node, driverClient, listener.handler(), medium.peerAddress(sourceIdentity, streamId), listener);
            this.registrationId = driverClient.aeron.asyncAddExclusivePublication(
                    driverClient.publicationChannel(medium.responsePublicationChannel(sourceIdentity, codec.port())),
                    streamId);
        }
    }

    /** The client side of a pending handshake. */
    private final class ClientHandshake {
        private final AeronConnection connection;
        private final DriverClient driverClient;
        private final ResponseSubscription responseSubscription;
        private final ExclusivePublication publication;
        private final long token = tokenGenerator.nextLong();
        private final long deadlineNs;
        private boolean isConnectSent;
        private @Nullable Image image;

        ClientHandshake(
                final AeronConnection connection,
                final DriverClient driverClient,
                final AeronTarget target,
                final String channel) {
            this.connection = connection;
            this.driverClient = driverClient;
            this.responseSubscription = driverClient.responseSubscription(
                    medium, target, responseImage -> onImage(responseImage, () -> null), node::requestHousekeeping);
            this.publication = driverClient.aeron.addExclusivePublication(
                    driverClient.publicationChannel(channel), target.streamId());
            this.deadlineNs = newDeadlineNs(); // set last, because binding the response subscription can block
        }
    }
}
