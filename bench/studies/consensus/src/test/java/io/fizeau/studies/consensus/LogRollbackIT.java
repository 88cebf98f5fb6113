package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Destroys acknowledged writes from outside, which no protocol can detect, and expects the client's history to show it. */
@Timeout(180)
@Tag("ci")
class LogRollbackIT {
    @Test
    void shouldReportWritesThatARollbackOfAllLogsHasLost() throws Exception {
        ClusterSetup setup = ClusterSetup.parse(List.of("udp+raft", "3", "200ms", "off", "any", "sleep"));
        try (FailoverLoad load =
                new FailoverLoad(setup, FaultPlan.parse(setup.config(), "leader-killed", "auto", "500"), 32)) {
            List<NodeSupervisor> nodes = load.fixture().nodes();
            List<Path> logs = nodes.stream().map(LogRollbackIT::logOf).toList();
            List<byte[]> backups = new ArrayList<>();
            killAll(nodes);
            for (Path log : logs) {
                backups.add(Files.readAllBytes(log));
            }
            restartAll(load);
            load.beginIteration();
            load.warmUp();
            load.endIteration(); // a crash of all nodes loses nothing

            killAll(nodes);
            for (int i = 0; i < logs.size(); i++) {
                Files.write(logs.get(i), backups.get(i));
            }
            restartAll(load);
            load.beginIteration();

            assertThatThrownBy(load::endIteration).hasMessageContaining("not linearizable");
        }
    }

    private static Path logOf(NodeSupervisor node) {
        return NodeDirectories.of(node.pid()).orElseThrow().resolve("log");
    }

    private static void killAll(List<NodeSupervisor> nodes) throws Exception {
        for (NodeSupervisor node : nodes) {
            node.inject(NodeAction.KILL, Duration.ZERO).waitFor();
            await().until(() -> !node.isReady());
        }
    }

    private static void restartAll(FailoverLoad load) {
        load.fixture().nodes().forEach(NodeSupervisor::release);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> load.fixture().nodes().stream().allMatch(NodeSupervisor::isReady));
        load.fixture().explainExits(nodeId -> 1);
        load.readAllKeys();
    }
}
