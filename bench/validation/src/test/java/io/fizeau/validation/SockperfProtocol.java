package io.fizeau.validation;

/** A protocol that sockperf measures. */
public enum SockperfProtocol {
    TCP,
    UDP
}
