package io.fizeau.bench.coordinator.runner;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.results.run.TransportParameter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Tries a fixed request before the run, so that a wrong URL gives one error instead of many failed forks. Stateless. */
final class Preflight {
    /** A server that fails only some requests is measured, and fails there. */
    private static final int MAX_ATTEMPTS = 5;

    private Preflight() {}

    /**
     * Starts the managed server, if there is one, and blocks until a request has succeeded.
     *
     * @throws TransportException if none does.
     */
    static void check(final ConfiguredTransport transport) {
        final List<Throwable> errors = new CopyOnWriteArrayList<>();
        final NodeContext context = NodeContext.named("preflight", errors::add);
        final Optional<RunningProcess> process =
                transport.startProcess(transport.loopbackAddress(), context, line -> {});
        try (Node node = transport.open(context)) {
            final Duration timeout = transport.settings().get(RequestOptions.TIMEOUT);
            final Connection connection = node.connect(
                    process.<Address>map(RunningProcess::address).orElseGet(transport::loopbackAddress),
                    (source, buffer, offset, length) -> Delivery.CONSUMED);
            Connections.awaitOpen(node, connection, timeout);
            Map<String, Long> failures = Map.of();
            final long startNs = System.nanoTime();
            for (int attempt = 0;
                    attempt < MAX_ATTEMPTS && System.nanoTime() - startNs < timeout.toNanos();
                    attempt++) {
                final Map<String, Long> earlierFailures = failures;
                failures = request(node, connection);
                if (!errors.isEmpty()) {
                    throw TransportException.badRequest(TransportException.messageOf(errors.get(0)));
                }
                if (failures.equals(earlierFailures)) {
                    return;
                }
            }
            throw TransportException.badRequest(
                    TransportParameter.parse(transport.spec().text())
                                    .options()
                                    .getOrDefault("url", transport.transport().name())
                            + " failed: " + String.join("; ", failures.keySet())
                            + process.map(running -> "; " + running.describe()).orElse(""));
        } finally {
            process.ifPresent(RunningProcess::close);
        }
    }

    /** Sends one request, and returns all failures so far. */
    private static Map<String, Long> request(final Node node, final Connection connection) {
        final IdleStrategy idleStrategy = IdleMode.SLEEP.newStrategy();
        connection.send(new UnsafeBuffer(new byte[1]), 0, 1);
        while (connection.flush() == SendStatus.BACK_PRESSURED) {
            idleStrategy.idle(node.poll(1));
        }
        return RequestOptions.failures(connection.counters());
    }
}
