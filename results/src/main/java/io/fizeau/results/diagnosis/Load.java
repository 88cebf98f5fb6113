package io.fizeau.results.diagnosis;

/** How a row loaded the transport, which decides what a diagnosis has to explain. */
enum Load {
    /** As fast as the transport allowed: a stream, or an open loop beyond its capacity. The rate needs explaining. */
    SATURATING,
    /** One message in flight. The latency needs explaining. */
    CLOSED_LOOP,
    /** An open loop that met its schedule. The latency needs explaining. */
    SUSTAINED
}
