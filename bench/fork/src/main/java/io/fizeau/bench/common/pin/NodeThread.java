package io.fizeau.bench.common.pin;

import io.fizeau.core.transport.ThreadRole;

/** A thread that a node requested, and its CPU affinity. */
record NodeThread(ThreadRole role, CpuSet cpus) {}
