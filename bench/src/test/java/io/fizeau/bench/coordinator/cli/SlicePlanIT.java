package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlicePlanIT {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--against self --suites roundtrip,throughput | Then: more rounds until a verdict",
                "--against self --suites roundtrip --precision 1% --time-limit 3m | until a precision of 1%, for at most 3 min",
                "--against self --no-slices                   | not time-sliced (--no-slices)",
                "--against self --suites openloop             | not sliced (slices distort timers and queues)",
                "--against self --suites balancing            | not sliced (slices distort timers and queues)",
                "--against self --suites roundtrip --metric p99.9 | not time-sliced (for the tail percentile of --metric or --slo)",
                "--against self -- -prof gc                   | not sliced (-prof",
                "--against self -- -r 100ms                   | 2 slices of 50 ms",
                "--transports tcp-nio --suites roundtrip      | not sliced (nothing to compare)",
                "--against self --suites TinyBenchmark.sampled --transports inproc | not sliced (a plain JMH benchmark)",
                "--baseline aeron-udp                         | Preset overview",
                "--transports tcp-nio,udp?mtu=512 --suites roundtrip --baseline udp | 2 rows",
                "--transports tcp-nio,aeron-udp?liveness=1s --suites roundtrip | not sliced (a transport cannot be suspended)",
                "--seed 1                                     | time-sliced: roundtrip, throughput; not sliced (emulated link): recovery",
                "--preset overview --suites recovery          | 4 rows, 4 rounds, 8 forks",
                "--preset overview --suites recovery -- -prof gc | 4 rows, 4 rounds, 16 forks",
                "--link udp-proxy                             | arq-selective recover"
            })
    void shouldStateTheMethod(String options, String expected) {
        assertThat(DryRun.of(home, ("run " + options).split(" ")).plan()).contains(expected);
    }
}
