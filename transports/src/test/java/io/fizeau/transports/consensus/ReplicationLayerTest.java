package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicationLayerTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp-nio+raft?nodes=1",
                "tcp-nio+raft?nodes=process",
                "tcp-nio+multi-paxos?nodes=9:process&storage=file",
                "tcp-nio+raft?nodes=5&electionQuorum=4&commitQuorum=2"
            })
    void shouldAcceptValidClusterSpec(final String spec) {
        assertThat(Transports.installed().resolve(spec).guarantees().maxMessageBytes())
                .isPositive();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tcp-nio+raft?nodes=10 | use 1 to 9",
                "tcp-nio+raft?nodes=many | use 1 to 9",
                "tcp-nio+raft?nodes=5&electionQuorum=2&commitQuorum=3 | need not intersect",
                "tcp-nio+microraft?storage=file | use raft or multi-paxos",
                "tcp-nio+copies?nodes=process | use raft or multi-paxos",
                "inproc+raft?nodes=process | guarantees cross-process"
            })
    void shouldRejectInvalidClusterSpec(final String spec, final String reason) {
        assertThatThrownBy(() -> Transports.installed().resolve(spec).guarantees())
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(reason);
    }
}
