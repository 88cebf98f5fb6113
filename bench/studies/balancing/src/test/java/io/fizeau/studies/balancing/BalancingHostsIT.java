package io.fizeau.studies.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("hosts")
class BalancingHostsIT {

    @Test
    void shouldSpreadBalancedServersWithTheOptionsOfTheClient() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(1, "")) {
            hosts.allowOnly("9000-9009");
            FizeauProcess run = hosts.fizeau(
                    "run --hosts localhost,box1 --ports 9000-9009 --rounds 1 --suites balancing -- -wi 0 -r 200ms",
                    List.of("-p", "policy=random", "-p", "load=0.5", "-jvmArgsAppend", "-Xmx640m"));

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes())
                    .singleElement()
                    .satisfies(notes ->
                            assertThat(notes.path("serverJvm").asString()).endsWith("heap 640m"));
        }
    }
}
