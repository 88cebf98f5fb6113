package io.fizeau.bench.fork.counters;

/**
 * What the kernel reports about a TCP connection after an iteration. Unknown values are NaN.
 *
 * @param mssBytes the MSS of the client.
 * @param minRttNs the shortest RTT that the client has seen.
 * @param windowLimitedNs the time in the iteration in which the receive window or the send buffer held the client's data back.
 * @param unreadBytes the bytes that wait in the server's socket.
 * @param unsentBytes the bytes in the client's socket that TCP has not sent yet.
 * @param rtoNs the client's retransmission timeout.
 * @param timeouts how often that timer expired on either side.
 */
public record TcpState(
        double mssBytes,
        double minRttNs,
        double windowLimitedNs,
        double unreadBytes,
        double unsentBytes,
        double rtoNs,
        double timeouts) {}
