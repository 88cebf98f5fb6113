package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.settings.SendMode;
import io.fizeau.core.tck.rig.Await;
import io.fizeau.core.tck.rig.LocalTckServer;
import io.fizeau.core.tck.rig.RemoteJvm;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Guarantee;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of liveness: each side detects the close or death of its peer within the declared timeout. */
interface LivenessContract extends ContractContext {
    /** The allowance for a loaded host, in addition to the liveness timeout. */
    long TOLERANCE_NS = TimeUnit.SECONDS.toNanos(5);

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES_WITH_REMOTE)
    default void shouldNotifyClientWhenServerClosesConnection(final TckConfig config) {
        fixture().assumeOwnServer();
        final long detectionTimeoutNs = detectionTimeoutNs(config);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final TckEndpoint other = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        client.roundTrip(other, 40);
        client.send(endpoint, 40, TckCommand.CLOSE);
        client.await(
                "onClosed on the client after the server closed the connection",
                detectionTimeoutNs,
                endpoint,
                () -> endpoint.reason() != null);
        assertClosedByPeer(endpoint.reason());
        fixture()
                .awaitCondition(
                        "onClosed on the server that closed the connection",
                        () -> !server.stats().closeReasons().isEmpty());
        assertEquals(List.of(CloseReason.LOCAL), server.stats().closeReasons());
        client.roundTrip(other, 40);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES_WITH_REMOTE)
    default void shouldNotifyServerWhenClientClosesConnection(final TckConfig config) {
        fixture().assumeOwnServer();
        final long detectionTimeoutNs = detectionTimeoutNs(config);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final TckEndpoint other = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        client.roundTrip(other, 40);
        endpoint.connection().close();
        client.awaitPeer(
                "onClosed on the server after the client closed the connection",
                detectionTimeoutNs,
                other,
                () -> !server.stats().closeReasons().isEmpty());
        assertClosedByPeer(server.stats().closeReasons().get(0));
        client.roundTrip(other, 40);
        assertEquals(1, server.stats().closeReasons().size(), "connections closed");
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES_WITH_REMOTE)
    default void shouldNotifyClientWhenServerNodeCloses(final TckConfig config) {
        fixture().assumeStoppableServer();
        final long detectionTimeoutNs = detectionTimeoutNs(config);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        server.close();
        client.await(
                "onClosed on the client after the server's node closed",
                detectionTimeoutNs,
                endpoint,
                () -> endpoint.reason() != null);
        assertClosedByPeer(endpoint.reason());
    }

    @Test
    default void shouldNoticeThatThePeerWasKilled() {
        fixture().assumeOwnServer();
        final List<TckConfig> configs = pairedModes().toList();
        assumeGuarantees(configs.get(0), Guarantee.CROSSES_PROCESSES);
        final RemoteJvm remoteJvm = fixture().remoteJvm();
        final List<LocalTckServer> servers = new ArrayList<>();
        final Map<TckClient, TckEndpoint> endpoints = new LinkedHashMap<>();
        long detectionTimeoutNs = 0;
        for (final TckConfig config : configs) {
            detectionTimeoutNs = Math.max(detectionTimeoutNs, detectionTimeoutNs(config));
            servers.add(fixture()
                    .startLocalServer(
                            config.serverMode(), SendMode.EACH, false, fixture().freeAddress(config.serverMode())));
            remoteJvm.connect(
                    config.clientMode(), servers.get(servers.size() - 1).address());
        }
        for (final TckConfig config : configs) {
            final TckServer server = remoteJvm.serve(config.serverMode());
            final TckClient client = fixture().openClient(config);
            endpoints.put(client, client.connect(server.address()));
        }
        endpoints.forEach((client, endpoint) -> client.roundTrip(endpoint, 40));
        remoteJvm.kill();
        final long startNs = System.nanoTime();
        for (final Map.Entry<TckClient, TckEndpoint> entry : endpoints.entrySet()) {
            Await.until(
                    "onClosed on the client after the server was killed",
                    detectionTimeoutNs - (System.nanoTime() - startNs),
                    () -> entry.getValue().reason() != null,
                    () -> endpoints.entrySet().stream()
                            .mapToInt(e -> e.getKey().poll(e.getValue()))
                            .sum(),
                    () -> "; " + entry.getValue());
            assertClosedByPeer(entry.getValue().reason());
        }
        for (final LocalTckServer server : servers) {
            Await.until(
                    "onClosed on the server after the client was killed",
                    detectionTimeoutNs - (System.nanoTime() - startNs),
                    () -> !server.stats().closeReasons().isEmpty(),
                    () -> 0,
                    () -> "; " + server.stats());
            assertClosedByPeer(server.stats().closeReasons().get(0));
        }
    }

    private long detectionTimeoutNs(final TckConfig config) {
        return assumeGuarantees(config, Guarantee.CONNECTED).livenessNs()
                + Math.min(TOLERANCE_NS, fixture().timeoutNs());
    }

    private static void assertClosedByPeer(final @Nullable CloseReason reason) {
        assertTrue(
                reason == CloseReason.PEER_CLOSED || reason == CloseReason.PEER_LOST,
                () -> "expected PEER_CLOSED or PEER_LOST, but was " + reason);
    }
}
