package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NODES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.transports.multicast.MulticastOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Rejects a port range that has no effect, or that a fork would exhaust. Stateless. */
final class PortValidation {
    private PortValidation() {}

    /**
     * Checks the range of an experiment against its rows. With a remote server, only one fork runs at a time.
     *
     * @throws ExperimentException if it is rejected.
     */
    static void check(
            final Experiment experiment,
            final SuiteRequest request,
            final List<PlannedRow> rows,
            final Function<PlannedRow, Optional<ConfiguredTransport>> transports) {
        final PortRange ports = experiment.ports();
        if (ports.isAny()) {
            return;
        }
        final boolean listensOnClient = rows.stream()
                .flatMap(row -> transports.apply(row).stream())
                .anyMatch(ConfiguredTransport::listensOnClient);
        PORTS.rejectIf(
                !request.usesHosts() && !(request.server().isExternal() && listensOnClient),
                "has no effect without --hosts or --slurm, or --server HOST:PORT and a transport whose client listens");
        final int hostCount = experiment.has(SLURM)
                ? experiment.get(NODES)
                : Math.max(
                        experiment.get(HOSTS).size(), request.server().hosts().size());
        for (final PlannedRow row : rows) {
            transports.apply(row).ifPresent(transport -> checkRow(ports, row, transport, Math.max(1, hostCount - 1)));
        }
    }

    private static void checkRow(
            final PortRange ports,
            final PlannedRow row,
            final ConfiguredTransport transport,
            final int serverHostCount) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final int count = suite.portsPerHost(row.params(), transport, serverHostCount);
        PORTS.rejectIf(
                count > ports.size(),
                ports + " is too small: suite " + suite.label() + " over " + transport + " needs " + count
                        + " ports on one host; widen the range");
        final int groupPort =
                MulticastOptions.namedGroup(transport).map(HostPort::port).orElse(0);
        // The unicast ports start at the bottom of the range.
        PORTS.rejectIf(
                groupPort != 0 && (groupPort < ports.first() + count - 1 || groupPort > ports.last()),
                ports + " has no room for the multicast port " + groupPort + ": give groupAddress the port "
                        + ports.last());
    }
}
