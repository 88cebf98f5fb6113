package io.fizeau.plugins.http;

/**
 * Receives the events of {@link ClientChannel}s, on the event loop. Each request ends with one of the five methods that take
 * its exchange. The defaults ignore the events that only a pool needs.
 *
 * @param <E> the type of exchange.
 */
interface ClientOwner<E extends Exchange> {
    /** The channel can take one more request. */
    void onFreeSlot(ClientChannel<E> channel);

    /** The channel takes no further request, and its free slots are void. */
    void onRetired(ClientChannel<E> channel);

    /** The channel has closed, and its requests have ended. This is its last event. */
    void onClosed(ClientChannel<E> channel);

    /** The response is complete. */
    void onResponse(E exchange);

    /** The request has failed, for a reason that is a phrase for the user. */
    void onFailure(E exchange, String failure);

    /** The server has not processed the request, and will not. */
    void onUnprocessed(E exchange);

    /** The server has reset the request's stream with REFUSED_STREAM, so it has not processed it (RFC 9113, 8.7). */
    void onRefused(E exchange);

    /** An unannounced close or reset has left the request without a response. The server may have processed it. */
    void onUnanswered(E exchange);

    /** The server has sent a response without a request. The channel closes. */
    void onUnsolicitedResponse();

    /** The handshakes are complete. */
    default void onConnected() {}

    /** The channel has closed before its handshakes were complete. */
    default void onConnectFailed(final String failure) {}

    /** The socket has received bytes. */
    default void onReceived(final int bytes) {}

    /** The channel has reported all slots that are free for now. */
    default void onReadComplete() {}

    /** Returns whether the HTTP/1.1 decoder checks each character of the headers and rejects a bare LF, as Netty does by default. */
    default boolean decodesStrictly() {
        return true;
    }
}
