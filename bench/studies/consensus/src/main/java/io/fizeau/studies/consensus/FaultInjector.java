package io.fizeau.studies.consensus;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.NodePath;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Injects the fault of a plan into a cluster. It blocks, so it runs beside the load generator's thread. */
final class FaultInjector {
    private final ClusterFixture fixture;
    private final FaultPlan plan;

    FaultInjector(final ClusterFixture fixture, final FaultPlan plan) {
        this.fixture = fixture;
        this.plan = plan;
    }

    /** Injects the fault, and returns its start and end when it has ended. Killed nodes are then starting. */
    Blackout inject(final int leaderId) {
        try {
            return plan.fault().isPartition()
                    ? partition(leaderId)
                    : act(plan.fault().action().orElseThrow(), leaderId);
        } catch (final IOException e) {
            throw fixture.failure("cannot inject " + plan.fault().label() + ": " + e.getMessage());
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Returns how often the fault may make a node exit. */
    int maxExitCount(final int nodeId, final int leaderId) {
        if (!plan.fault().hits(rank(nodeId, leaderId), fixture.setup().config().majority())) {
            return 0;
        }
        return plan.fault().action().orElseThrow() == NodeAction.PAUSE ? 0 : 1;
    }

    private Blackout partition(final int leaderId) throws InterruptedException {
        final List<NodePath> paths = new ArrayList<>();
        for (int senderId = 0; senderId < fixture.nodes().size(); senderId++) {
            for (int receiverId = 0; receiverId < fixture.nodes().size(); receiverId++) {
                if (senderId != receiverId
                        && plan.fault().drops(rank(senderId, leaderId), rank(receiverId, leaderId))) {
                    paths.add(new NodePath(senderId, receiverId));
                }
            }
        }
        final Blackout blackout = fixture.link()
                .orElseThrow(() -> TransportException.badRequest(
                        "fault=" + plan.fault().label() + " needs the emulated link: start it with fizeau run"))
                .partition(paths, plan.duration());
        TimeUnit.NANOSECONDS.sleep(blackout.endNs() - System.nanoTime());
        return blackout;
    }

    private Blackout act(final NodeAction action, final int leaderId) throws IOException, InterruptedException {
        final List<Process> scripts = new ArrayList<>();
        try {
            for (int nodeId = 0; nodeId < fixture.nodes().size(); nodeId++) {
                if (plan.fault()
                        .hits(rank(nodeId, leaderId), fixture.setup().config().majority())) {
                    scripts.add(fixture.nodes().get(nodeId).inject(action, plan.duration()));
                }
            }
            for (final Process script : scripts) {
                awaitBegun(script);
            }
            final long startNs = System.nanoTime();
            for (final Process script : scripts) {
                script.waitFor();
            }
            return new Blackout(startNs, System.nanoTime());
        } finally {
            fixture.nodes().forEach(NodeSupervisor::release);
        }
    }

    private static void awaitBegun(final Process script) throws IOException {
        final BufferedReader lines = script.inputReader(StandardCharsets.UTF_8);
        String lastLine = "its script exited";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals(NodeAction.BEGUN)) {
                return;
            }
            lastLine = line;
        }
        throw new IOException(lastLine);
    }

    private int rank(final int nodeId, final int leaderId) {
        return Math.floorMod(nodeId - leaderId, fixture.nodes().size());
    }
}
