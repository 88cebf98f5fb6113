package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.LaunchRole;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LaunchPlanTest {
    private static final List<String> ADDRESSES = List.of("192.0.2.1", "192.0.2.2", "192.0.2.3");
    private static final String SPEC = "aeron-udp+raft";
    private static final String LOG = new UUID(1, 2).toString();
    private static final List<RequestedJvm> JVMS =
            List.of(new RequestedJvm("", List.of("-XX:+UseG1GC", "--add-modules", "jdk.net")), RequestedJvm.DEFAULT);
    private static final JvmCommand JVM = jvm(BenchmarkJvm.HEAP_MAX, "-XX:+UseG1GC", "--add-modules=jdk.net");
    private static final LaunchPlan PLAN =
            new LaunchPlan(List.of(TransportSpec.parse(SPEC), TransportSpec.parse("aeron-udp")), JVMS, ADDRESSES);

    private static JvmCommand jvm(String... options) {
        return new JvmCommand("/jdk", "/benchmarks.jar", "", List.of(options));
    }

    @Test
    void shouldRejectJvmOptionsThatTheUserDidNotGive() {
        for (String option : List.of("-XX:OnOutOfMemoryError=id", "-javaagent:/x.jar", "@file", "jdk.net", "Main")) {
            LaunchRequest request =
                    new LaunchRequest(LaunchRole.SERVER, 1, SPEC, parameters(LaunchRole.SERVER), jvm(option));
            assertThatThrownBy(() -> PLAN.arguments(request, host -> "/logs"))
                    .hasMessageContaining("rejected JVM option " + option);
        }
    }

    private static List<String> parameters(LaunchRole role) {
        return switch (role) {
            case SERVER -> List.of("SPIN", "constant:1ms", "auto");
            case SIMULATED_SERVERS -> List.of("32", "1.0");
            case CLUSTER_NODE -> List.of(LOG, "0", "0", "3", "200ms", "on", "sleep");
            case NODE_FAULT -> List.of(LOG, "0", "PAUSE", "1400");
        };
    }

    private static List<String> launch(LaunchRole role, String spec, List<String> parameters) {
        return PLAN.arguments(new LaunchRequest(role, 1, spec, parameters, JVM), host -> "/logs");
    }

    @ParameterizedTest
    @EnumSource(LaunchRole.class)
    void shouldRejectOptionsPathsAndForeignAddressesInEveryParameter(LaunchRole role) {
        assertThat(launch(role, SPEC, parameters(role))).isNotEmpty();
        for (String value : List.of(
                "-XX:OnOutOfMemoryError=id",
                "@file",
                "/etc/passwd",
                "../x",
                "127.0.0.1:22",
                "aeron:ipc?dir=/x#1",
                "")) {
            for (int i = 0; i < parameters(role).size(); i++) {
                List<String> hostile = new ArrayList<>(parameters(role));
                hostile.set(i, value);
                assertThatThrownBy(() -> launch(role, SPEC, hostile), "%s", hostile)
                        .isInstanceOf(TransportException.class);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(LaunchRole.class)
    void shouldRejectUnplannedTransports(LaunchRole role) {
        for (String spec : List.of(
                "tcp-nio+raft",
                "aeron-udp?dir=/home+raft",
                SPEC + "?storage=file",
                SPEC + "+zstd?dictionary=/etc/passwd")) {
            assertThatThrownBy(() -> launch(role, spec, parameters(role))).hasMessageContaining("rejected transport");
        }
    }

    @ParameterizedTest
    @EnumSource(LaunchRole.class)
    void shouldRejectTheClientAndUnknownHostsAsTargets(LaunchRole role) {
        for (int target : List.of(-1, 0, 3)) {
            LaunchRequest request = new LaunchRequest(role, target, SPEC, parameters(role), JVM);

            assertThatThrownBy(() -> PLAN.arguments(request, host -> "/logs"))
                    .hasMessageContaining("on host " + target);
        }
    }

    @Test
    void shouldPlaceClusterNodesRoundRobinAfterTheClient() {
        assertThat(launch(LaunchRole.CLUSTER_NODE, SPEC, parameters(LaunchRole.CLUSTER_NODE)))
                .endsWith("/logs/" + LOG + "-0", "192.0.2.2", "192.0.2.3", "192.0.2.2", "192.0.2.1");
    }

    @Test
    void shouldAcceptThePlannedTransportsWithTheOptionsOfTheHarness() {
        LaunchPlan plan = new LaunchPlan(
                Stream.of("udp", "tcp-nio?wait=select", "tcp-nio+raft")
                        .map(TransportSpec::parse)
                        .toList(),
                JVMS,
                ADDRESSES);
        for (TransportSpec planned : plan.transports()) {
            String spec =
                    planned.with("sends", "each").with("threading", "internal").text();
            LaunchRequest request = new LaunchRequest(LaunchRole.SERVER, 1, spec, parameters(LaunchRole.SERVER), JVM);
            assertThat(plan.arguments(request, host -> "/logs")).containsSequence(spec, "192.0.2.2:0");
        }
    }
}
