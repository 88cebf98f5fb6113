package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What every role must reject. */
public abstract class LaunchRoleContract {

    static final List<String> ADDRESSES = List.of("192.0.2.1", "192.0.2.2", "192.0.2.3");

    protected static final String SPEC = "aeron-udp+raft";

    static final List<RequestedJvm> JVMS =
            List.of(new RequestedJvm("", List.of("-XX:+UseG1GC", "--add-modules", "jdk.net")), RequestedJvm.DEFAULT);

    static final JvmCommand JVM = jvm(BenchmarkJvm.HEAP_MAX, "-XX:+UseG1GC", "--add-modules=jdk.net");

    static final LaunchPlan PLAN =
            new LaunchPlan(List.of(TransportSpec.parse(SPEC), TransportSpec.parse("aeron-udp")), JVMS, ADDRESSES);

    static JvmCommand jvm(String... options) {
        return new JvmCommand("/jdk", "/benchmarks.jar", "", List.of(options));
    }

    protected final List<String> parameters;
    private final String role;

    /** Tests a role with a valid list of parameters. */
    protected LaunchRoleContract(String role, String... parameters) {
        this.role = role;
        this.parameters = List.of(parameters);
    }

    protected RemoteCommand launch(String spec, List<String> values) {
        return PLAN.command(new LaunchRequest(role, 1, spec, values, JVM), host -> "/logs");
    }

    @Test
    void shouldRejectOptionsPathsAndForeignAddressesInEveryParameter() {
        assertThat(launch(SPEC, parameters)).isNotNull();
        for (String value : List.of(
                "-XX:OnOutOfMemoryError=id",
                "@file",
                "/etc/passwd",
                "../x",
                "127.0.0.1:22",
                "aeron:ipc?dir=/x#1",
                "")) {
            for (int i = 0; i < parameters.size(); i++) {
                List<String> hostile = new ArrayList<>(parameters);
                // A named parameter keeps its name.
                hostile.set(i, parameters.get(i).substring(0, parameters.get(i).indexOf('=') + 1) + value);
                assertThatThrownBy(() -> launch(SPEC, hostile), "%s", hostile).isInstanceOf(TransportException.class);
            }
        }
    }

    @Test
    void shouldRejectUnplannedTransports() {
        for (String spec : List.of(
                "tcp-nio+raft",
                "aeron-udp?dir=/home+raft",
                SPEC + "?storage=file",
                SPEC + "+zstd?dictionary=/etc/passwd")) {
            assertThatThrownBy(() -> launch(spec, parameters)).hasMessageContaining("rejected transport");
        }
    }

    @Test
    void shouldRejectTheClientAndUnknownHostsAsTargets() {
        for (int target : List.of(-1, 0, 3)) {
            LaunchRequest request = new LaunchRequest(role, target, SPEC, parameters, JVM);

            assertThatThrownBy(() -> PLAN.command(request, host -> "/logs")).hasMessageContaining("on host " + target);
        }
    }
}
