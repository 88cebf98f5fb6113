package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.transports.aeron.LogBufferSizing;
import io.fizeau.transports.link.LaunchRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchPlanTest extends LaunchRoleContract {

    LaunchPlanTest() {
        super(
                "SERVER",
                ServerSettings.onOwnHost("auto", IdleMode.SPIN, "constant:1ms")
                        .arguments()
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto:4", "40-43", "44+40-42:2", "none"})
    void shouldPassOnEverySettingOfTheServer(String cpus) {
        ServerSettings settings = ServerSettings.onOwnHost(cpus, IdleMode.SLEEP, "bimodal:1ms/10ms");
        List<String> arguments = ((RemoteCommand.JavaMain) launch(SPEC, settings.arguments())).arguments();

        assertThat(ServerSettings.parse(arguments.subList(2, arguments.size()))).isEqualTo(settings);
    }

    @Test
    void shouldRejectAnUnknownRole() {
        assertThatThrownBy(() -> PLAN.command(new LaunchRequest("SHELL", 1, SPEC, parameters, JVM), host -> "/logs"))
                .hasMessageContaining("rejected role SHELL");
    }

    @Test
    void shouldRejectJvmOptionsThatTheUserDidNotGive() {
        for (String option : List.of("-XX:OnOutOfMemoryError=id", "-javaagent:/x.jar", "@file", "jdk.net", "Main")) {
            LaunchRequest request = new LaunchRequest("SERVER", 1, SPEC, parameters, jvm(option));
            assertThatThrownBy(() -> PLAN.command(request, host -> "/logs"))
                    .hasMessageContaining("rejected JVM option " + option);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp", "aeron-udp?channel=alias=x"})
    void shouldAcceptAeronWithTheLogBuffersOfALoad(String planned) {
        LaunchPlan plan = new LaunchPlan(List.of(TransportSpec.parse(planned)), JVMS, ADDRESSES);
        ConfiguredTransport transport = Transports.installed().resolve(planned);
        TransportSpec sized = new LogBufferSizing(Long.MAX_VALUE, false).sizedSpec(transport, 1024, 1);
        for (TransportSpec spec : List.of(sized, LogBufferSizing.withSparseFiles(sized))) {
            LaunchRequest request = new LaunchRequest("SERVER", 1, spec.text(), parameters, JVM);

            assertThat(((RemoteCommand.JavaMain) plan.command(request, host -> "/logs")).arguments())
                    .contains(spec.text());
        }
        LaunchRequest other = new LaunchRequest(
                "SERVER", 1, sized.with("channel", "linger=1s").text(), parameters, JVM);
        assertThatThrownBy(() -> plan.command(other, host -> "/logs")).hasMessageContaining("rejected transport");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grpc?executor=application",
                "tcp-blocking?readTimeout=0s",
                "http2?ordered=true",
                "quic?liveness=9s"
            })
    void shouldAcceptAnOptionThatASuiteDerives(String spec) {
        LaunchPlan plan = new LaunchPlan(List.of(TransportSpec.parse(spec.split("[?]", -1)[0])), JVMS, ADDRESSES);
        LaunchRequest request = new LaunchRequest("SERVER", 1, spec, parameters, JVM);

        assertThat(((RemoteCommand.JavaMain) plan.command(request, host -> "/logs")).arguments())
                .contains(spec);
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
            LaunchRequest request = new LaunchRequest("SERVER", 1, spec, parameters, JVM);
            assertThat(((RemoteCommand.JavaMain) plan.command(request, host -> "/logs")).arguments())
                    .containsSequence(spec, "192.0.2.2:0");
        }
    }
}
