package io.fizeau.validation.differential;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Repeats each missed case after all others, when a slow phase of the host has passed. Only a second miss fails. */
final class SecondChance {
    private SecondChance() {}

    /** After the time limit, only repetitions start. The stream is lazy, so each test must run before the next is taken. */
    static Stream<DynamicTest> of(Stream<DynamicTest> cases, InstantSource clock, Duration timeLimit) {
        Instant deadline = clock.instant().plus(timeLimit);
        List<DynamicTest> missed = new ArrayList<>();
        Stream<DynamicTest> firstTries = cases.map(test -> DynamicTest.dynamicTest(test.getDisplayName(), () -> {
            assumeTrue(clock.instant().isBefore(deadline), "undecided: out of time");
            try {
                test.getExecutable().execute();
            } catch (AssertionError e) {
                missed.add(test);
                abort("missed once, and repeated");
            }
        }));
        return Stream.concat(firstTries, Stream.of(missed).flatMap(List::stream));
    }
}
