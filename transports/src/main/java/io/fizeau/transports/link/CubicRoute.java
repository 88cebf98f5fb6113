package io.fizeau.transports.link;

/**
 * The IP addresses of a TCP flow that crosses a link with CUBIC.
 *
 * @param bindHost the address that the receiver binds.
 * @param connectHost the address at which the sender reaches it.
 */
public record CubicRoute(String bindHost, String connectHost) {}
