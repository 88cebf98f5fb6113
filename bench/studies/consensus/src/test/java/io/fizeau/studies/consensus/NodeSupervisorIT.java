package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class NodeSupervisorIT {
    @Test
    void shouldKeepTheCauseOfAnExitDespiteLaterOutput() {

        String reserve = "echo " + NodeControl.RESERVED + " 1 1 jvm; ";
        ScriptedNodes nodes = new ScriptedNodes(
                reserve + "echo " + NodeControl.FAILED + " the log is damaged; echo shutting down; exit 1",
                reserve + "echo a warning of the JVM; echo " + NodeControl.READY + "; cat");

        try (NodeSupervisor supervisor = new NodeSupervisor(0, nodes, new CompletableFuture<>())) {
            await().until(supervisor::isReady);

            assertThat(supervisor.diagnosis()).isEqualTo("node 0: the log is damaged");
        }
    }

    private record ScriptedNodes(String firstScript, String restartScript) implements NodePlacement {
        @Override
        public Process start(int nodeId, int port) throws IOException {
            return new ProcessBuilder("sh", "-c", port == 0 ? firstScript : restartScript).start();
        }

        @Override
        public Process inject(int nodeId, Process node, NodeAction action, Duration duration) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> addressesFromClient() {
            return List.of();
        }

        @Override
        public int processCountOnHostOf(int nodeId) {
            return 1;
        }

        @Override
        public void close() {}
    }
}
