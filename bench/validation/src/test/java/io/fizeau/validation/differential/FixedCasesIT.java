package io.fizeau.validation.differential;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * The differential cases of every commit, the most important first: round trip, throughput, loss recovery, the gate and an
 * open loop. Add a case only if ten runs on two shared CPUs never find it wrong.
 */
@Tag("alone")
@Tag("fixed-cases")
class FixedCasesIT {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(6);

    @TempDir
    private Path home;

    @TestFactory
    Stream<DynamicTest> shouldAgreeWithTheReference() {
        return SecondChance.of(
                Stream.of(
                        check(new LinksIT(), "round-trip"),
                        check(new TcpGoodputIT(), "short-link"),
                        check(new RecoveryTimeIT(), "delayed-ack"),
                        check(new JmhScoreIT(), "Pair"),
                        check(new TcpGoodputIT(), "congestion-control")),
                InstantSource.system(),
                TIME_LIMIT);
    }

    private DynamicTest check(DifferentialCases cases, String name) {
        return DynamicTest.dynamicTest(cases.getClass().getSimpleName() + ' ' + name, () -> {
            cases.home = Files.createTempDirectory(home, "");
            cases.checkCase(name);
        });
    }
}
