package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import io.fizeau.transports.arq.nak.ForwardErrorCorrection;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.selective.SelectiveRepeat;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.udp.UdpTransport.UnreliableProtocolFactory;
import java.util.List;
import java.util.stream.Stream;

/** The protocols under test. */
final class Protocols {
    private Protocols() {}

    static List<ReliabilityProtocolFactory> all() {
        return Stream.concat(Stream.of(UnreliableProtocolFactory.withDefaults()), reliable().stream())
                .toList();
    }

    static List<ReliabilityProtocolFactory> reliable() {
        return List.of(
                StopAndWait.withDefaults(),
                GoBackN.withDefaults(),
                SelectiveRepeat.withDefaults(),
                NakBased.withDefaults(),
                ForwardErrorCorrection.withDefaults());
    }
}
