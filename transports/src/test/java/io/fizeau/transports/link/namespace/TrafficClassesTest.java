package io.fizeau.transports.link.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.impair.LinkDirection;
import org.junit.jupiter.api.Test;

class TrafficClassesTest {
    private static final String JSON =
            "[{\"kind\":\"htb\",\"handle\":\"1:\",\"root\":true,\"options\":{},\"bytes\":1,\"packets\":9,"
                    + "\"drops\":0},{\"kind\":\"tbf\",\"handle\":\"10:\",\"parent\":\"1:10\",\"options\":{\"rate\":6250000},\"bytes\":77,"
                    + "\"packets\":812,\"drops\":31,\"overlimits\":5},{\"kind\":\"tbf\",\"handle\":\"20:\",\"parent\":\"1:20\",\"bytes\":1,"
                    + "\"packets\":4,\"drops\":0}]";

    @Test
    void shouldClassifyDirectionsByAddress() {
        assertThat(TrafficClasses.commands(LinkDirection.TO_SERVER, TbfQdisc.qdiscArguments(50_000_000, 65_536)))
                .containsExactly(
                        "tc class add dev lo parent 1: classid 1:10 htb rate 100gbit",
                        "tc qdisc add dev lo parent 1:10 handle 10: tbf rate 50000000bit burst 6250b limit 65536b",
                        "tc filter add dev lo parent 1: protocol ip u32 match ip src 127.88.0.1/32"
                                + " match ip dst 127.88.1.1/32 flowid 1:10");
        assertThat(TrafficClasses.commands(LinkDirection.TO_CLIENT, TbfQdisc.qdiscArguments(1_000_000, 1)))
                .contains(
                        "tc qdisc add dev lo parent 1:20 handle 20: tbf rate 1000000bit burst 6056b limit 6056b",
                        "tc filter add dev lo parent 1: protocol ip u32 match ip src 127.88.1.1/32"
                                + " match ip dst 127.88.0.1/32 flowid 1:20");
    }

    @Test
    void shouldReadTheDropsOfADirection() {
        assertThat(TrafficClasses.drops(JSON, LinkDirection.TO_SERVER)).isEqualTo(31);
        assertThat(TrafficClasses.drops(JSON, LinkDirection.TO_CLIENT)).isZero();
        assertThat(TrafficClasses.drops("[]", LinkDirection.TO_CLIENT)).isZero();
    }
}
