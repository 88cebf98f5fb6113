package io.fizeau.results.run;

/** What a {@link SequenceEvent} records. */
public enum SequenceEventKind {
    /** A data packet to the server entered the link. */
    PACKET,
    /** The link dropped such a packet. */
    DROPPED,
    /** The link held such a packet back, so that later ones overtook it. */
    HELD_BACK,
    /** The response to a message arrived at the client. */
    RESPONSE
}
