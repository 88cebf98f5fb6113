package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProtocolScenariosTest {
    static Stream<ReliabilityProtocolFactory> kinds() {
        return Protocols.reliable().stream();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldBackOff(final ReliabilityProtocolFactory kind) {
        ProtocolScenarios.shouldBackOff(kind);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldRespectCredit(final ReliabilityProtocolFactory kind) {
        ProtocolScenarios.shouldRespectCredit(kind);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldRespectSendWindow(final ReliabilityProtocolFactory kind) {
        ProtocolScenarios.shouldRespectSendWindow(kind);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldAdaptToRttIncrease(final ReliabilityProtocolFactory kind) {
        ProtocolScenarios.shouldAdaptToRttIncrease(kind);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldNotSampleRttBelowPathRtt(final ReliabilityProtocolFactory kind) {
        ProtocolScenarios.shouldNotSampleRttBelowPathRtt(kind);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldBackOffNaks(final ReliabilityProtocolFactory kind) {
        ProtocolScenarios.shouldBackOffNaks(kind);
    }
}
