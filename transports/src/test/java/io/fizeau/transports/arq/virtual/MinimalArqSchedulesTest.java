package io.fizeau.transports.arq.virtual;

/** Tests the simulation, the session and the queues with a minimal protocol. */
class MinimalArqSchedulesTest extends ProtocolSchedules {
    MinimalArqSchedulesTest() {
        super(new MinimalArq());
    }
}
