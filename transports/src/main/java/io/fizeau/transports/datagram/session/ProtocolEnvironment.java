package io.fizeau.transports.datagram.session;

/**
 * The dependencies of a protocol state machine.
 *
 * @param settings the negotiated settings.
 * @param sender sends datagrams and delivers messages.
 * @param counters the counters to update.
 * @param trace the event trace.
 */
public record ProtocolEnvironment(
        ProtocolSettings settings, ProtocolContext sender, ArqCounters counters, DatagramTrace trace) {}
