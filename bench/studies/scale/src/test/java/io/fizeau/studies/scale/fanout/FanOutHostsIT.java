package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("hosts")
class FanOutHostsIT {

    /** The range is the smallest that the planner accepts. */
    @Test
    void shouldReachAllSubscribersBehindFirewallsThatAllowOnlyThePortRange() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            hosts.allowOnly("9000-9002");
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --ports 9000-9002 --rounds 1 --skip-tck --suites fanout --transports"
                            + " aeron-udp,aeron-udp?group=mdc,aeron-udp?group=multicast&interface=eth0&groupAddress=239.1.2.3:9002",
                    List.of("--", "-wi", "0", "-i", "1", "-r", "200ms", "-p", "subscribers=2"));

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(hosts.forkNotes()).hasSize(3);
        }
    }
}
