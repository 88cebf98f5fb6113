package io.fizeau.validation.handwritten;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.server.ServerProcess;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class HandWrittenServerFailureIT {
    private static final int MORE_THAN_IN_FLIGHT = 1_000;

    @Test
    void shouldFailOverTcpWhenTheServerIsKilled() throws Exception {
        final HandWrittenSettings settings = new HandWrittenSettings(HandWrittenType.TCP_NIO, false, SendMode.EACH, 64);
        try (ServerProcess server = start(settings);
                RoundTripClient loop = new TcpNioRoundTripClient(
                        settings,
                        HandWrittenTcpChannels.connect((HostPort) server.address()),
                        new SpinTimeout(server))) {
            loop.roundTrip();
            kill(server);
            assertThatThrownBy(() -> runRoundTrips(loop)).isInstanceOf(TransportException.class);
        }
    }

    @Test
    void shouldFailInSharedMemoryWhenTheServerIsKilled() throws Exception {
        final HandWrittenSettings settings =
                new HandWrittenSettings(HandWrittenType.AERON_IPC, false, SendMode.EACH, 64);
        try (ServerProcess server = start(settings);
                AeronHandWrittenEndpoint endpoint = AeronHandWrittenEndpoint.ofIpcClient(settings, server.address())) {
            final AeronHandWrittenStreams streams = endpoint.connect(server.address(), server::isAlive);
            final RoundTripClient loop = new AeronRoundTripClient(settings, endpoint, streams, new SpinTimeout(server));
            loop.roundTrip();
            kill(server);
            assertThatThrownBy(() -> runRoundTrips(loop))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("the server process ended");
        }
    }

    private static ServerProcess start(final HandWrittenSettings settings) {
        final ServerSettings serverSettings =
                new ServerSettings(OptionalInt.empty(), CpuAffinity.allowed(), IdleMode.SPIN);
        return ServerProcess.start(
                HandWrittenServer.class, HandWrittenServer.arguments(settings, HostPort.loopback(), serverSettings));
    }

    private static void kill(final ServerProcess server) throws Exception {
        server.handle().destroyForcibly();
        server.handle().onExit().get();
    }

    private static void runRoundTrips(final RoundTripClient loop) {
        for (int i = 0; i < MORE_THAN_IN_FLIGHT; i++) {
            loop.roundTrip();
        }
    }
}
