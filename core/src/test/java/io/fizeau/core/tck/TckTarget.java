package io.fizeau.core.tck;

import io.fizeau.core.registry.Transports;
import java.time.Duration;

/** The transport under test, its registry and the default timeout. */
record TckTarget(Transports transports, String spec, Duration timeout) {}
