package io.fizeau.bench.protocol;

/** The type of a {@link ControlFrame}, stored in the header's phase field. */
public enum ControlFrameType {
    /** A request to start a phase: the server takes a role and resets its counters. */
    BEGIN(0),
    /** A request for the progress of a phase. */
    QUERY(1),
    /** The progress of a phase. Sent as a response, or unsolicited as a flow control credit. */
    PROGRESS(2),
    /** A frame that the server fans out like a message. Its arrival shows that a subscriber's buffers are empty. */
    MARKER(3);

    final int code;

    ControlFrameType(final int code) {
        this.code = code;
    }
}
