package io.fizeau.core.tck;

import io.fizeau.core.registry.Transports;
import java.time.Duration;

/** The transport under test, its registry and the default timeout. */
record TckTarget(Transports transports, String spec, Duration timeout) {
    /** The namespace of the target in the launcher session's store. */
    static final String STORE_NAMESPACE = "io.fizeau.core.tck";
}
