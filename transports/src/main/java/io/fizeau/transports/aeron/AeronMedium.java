package io.fizeau.transports.aeron;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The differences between Aeron over UDP and Aeron IPC. Stateless and thread-safe.
 *
 * <p>A connection consists of two streams, one per direction. The client publishes to the listener's channel, and its
 * CONNECT message names the port and stream ID of its response subscription.
 */
interface AeronMedium {
    /** Returns whether a client uses the server's media driver, as it does with IPC. */
    boolean sharesServerDriver();

    /**
     * Parses an address into an Aeron directory, endpoint and stream ID.
     *
     * @throws TransportException if this medium does not support the form of the address.
     */
    AeronTarget parseAddress(Address address);

    /** Returns the channel to which a listener subscribes and a client publishes, without size parameters. */
    String channel(AeronTarget target);

    /**
     * Returns the address at which clients reach a listener.
     *
     * @param target the requested address.
     * @param resolvedEndpoint the bound host and port; unused for IPC.
     * @param directory the media driver's directory.
     */
    Address listenerAddress(AeronTarget target, String resolvedEndpoint, Path directory, int streamId);

    /**
     * Returns the channel on which a client subscribes for responses from a target. Connections with the same channel
     * share the subscription. A UDP channel has port 0.
     */
    String responseSubscriptionChannel(AeronTarget target);

    /**
     * Returns the channel to which the server publishes responses, without size parameters.
     *
     * @param sourceIdentity the source identity of the client's image.
     * @param port the port in the CONNECT message; unused for IPC.
     */
    String responsePublicationChannel(String sourceIdentity, int port);

    /**
     * Returns a client's address, for logs and error messages.
     *
     * @param sourceIdentity the source identity of the client's image.
     * @param streamId the stream ID in the CONNECT message.
     */
    Address peerAddress(String sourceIdentity, int streamId);

    /**
     * Returns the exception for an address that a medium does not support.
     *
     * @param supportedForms the transport's name and its supported address forms.
     * @param cause the parse failure, or null.
     */
    static TransportException unsupportedAddress(
            final Address address, final String supportedForms, final @Nullable Exception cause) {
        return TransportException.badRequest(
                "address '" + address.text() + "' is not supported by " + supportedForms, cause);
    }
}
