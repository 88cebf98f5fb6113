package io.fizeau.bench.coordinator.probe;

/**
 * The acknowledgement of one datagram of a {@link UdpFlow}. The receiver's values count only as differences.
 *
 * @param sequence the datagram's number.
 * @param roundTripNs its RTT.
 * @param receivedCount the datagrams that the receiver has got so far.
 * @param receiverTimeNs the receiver's clock.
 * @param receiverBusyNs the receiver's {@link BusyClock}.
 */
record ProbeAck(long sequence, long roundTripNs, long receivedCount, long receiverTimeNs, long receiverBusyNs) {}
