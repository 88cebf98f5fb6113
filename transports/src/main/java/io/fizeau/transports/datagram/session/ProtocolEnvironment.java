package io.fizeau.transports.datagram.session;

/**
 * The dependencies of a protocol state machine.
 *
 * @param settings the settings of the connection.
 * @param protocolContext sends datagrams and delivers messages.
 * @param counters the counters to update.
 */
public record ProtocolEnvironment(ProtocolSettings settings, ProtocolContext protocolContext, ArqCounters counters) {}
