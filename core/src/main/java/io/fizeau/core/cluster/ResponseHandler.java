package io.fizeau.core.cluster;

import org.agrona.DirectBuffer;

/** The receiver of the responses to a client's commands. */
@FunctionalInterface
public interface ResponseHandler {
    /**
     * Handles the response of the state machine to a committed command.
     *
     * @param sequence the command's number in the session.
     * @param response the buffer that holds the response; valid only during the call.
     */
    void onResponse(long sequence, DirectBuffer response, int offset, int length);
}
