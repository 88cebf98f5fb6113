package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.udp.UdpTransport.UnreliableProtocolFactory;

class PlainSchedulesTest extends ProtocolSchedules {
    PlainSchedulesTest() {
        super(UnreliableProtocolFactory.withDefaults());
    }
}
