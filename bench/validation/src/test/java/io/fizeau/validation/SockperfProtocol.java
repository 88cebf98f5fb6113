package io.fizeau.validation;

/** A protocol that sockperf measures. */
enum SockperfProtocol {
    TCP,
    UDP
}
