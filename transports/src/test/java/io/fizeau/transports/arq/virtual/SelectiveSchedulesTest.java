package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.arq.selective.SelectiveRepeat;
import org.junit.jupiter.api.Test;

class SelectiveSchedulesTest extends ProtocolSchedules {
    SelectiveSchedulesTest() {
        super(SelectiveRepeat.withDefaults());
    }

    /** The socket rejects a window probe, an ACK without news arrives, and then the window update is lost. */
    @Test
    void shouldKeepProbingAClosedWindowAfterARejectedProbe() {
        run(282609497654279124L, false);
    }
}
