package io.fizeau.bench.coordinator.selftest;

/** A protocol that sockperf measures. */
enum SockperfProtocol {
    TCP,
    UDP
}
