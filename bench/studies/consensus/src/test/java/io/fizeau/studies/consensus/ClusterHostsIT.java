package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("hosts")
class ClusterHostsIT {

    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp+raft", "aeron-udp+aeron-cluster --plugin PLUGINS/aeron-cluster/target/plugin"})
    void shouldRestartANodeBehindFirewallsThatAllowOnlyThePortRange(String transport) throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(3, "")) {
            hosts.allowOnly("9000-9019");
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2,box3 --ports 9000-9019 --rounds 1 --skip-tck --suites failover --transports "
                            + transport.replace(
                                    "PLUGINS",
                                    Path.of("../transports/plugins")
                                            .toAbsolutePath()
                                            .toString()),
                    List.of("--", "-wi", "0", "-i", "1", "-r", "100ms", "-p", "fault=leader-killed"));

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes()).hasSize(1);
        }
    }

    @Test
    void shouldKillAndStopNodesOnSeparateHostsAndRedactEveryFile() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess run = hosts.fizeau(
                    "run --hosts localhost,root@box1,box2 --rounds 1 --redact --suites failover --transports tcp-nio+raft",
                    List.of("--", "-wi", "0", "-i", "1"),
                    "-r",
                    "100ms");

            assertThat(run.exitStatus()).as(run.out()).isZero();
            try (Stream<Path> files = Files.walk(hosts.runFolder())) {
                assertThat(files.filter(Files::isRegularFile))
                        .contains(hosts.runFolder().resolve("remote/manifest-2.json"))
                        .allSatisfy(file -> assertThat(file)
                                .content(StandardCharsets.ISO_8859_1)
                                .doesNotContainPattern("\\bbox[12]\\b|10\\.77\\.0\\."));
            }
            hosts.awaitNoProcesses();
            assertThat(hosts.find("logs")).isEmpty();
        }
    }
}
