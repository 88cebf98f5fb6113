package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class SecondChanceTest {
    private Instant now = Instant.EPOCH;
    private int tries;

    @Test
    void shouldFailOnlyOnASecondMiss() throws Throwable {
        assertThat(outcomes(
                        dynamicTest("noisy", () -> assertThat(++tries).isEqualTo(2)),
                        dynamicTest("wrong", () -> assertThat(now).isNull()),
                        dynamicTest("undecided", Assumptions::abort)))
                .containsExactly("noisy aborted", "wrong aborted", "undecided aborted", "noisy passed", "wrong failed");
    }

    @Test
    void shouldOnlyRepeatAfterTheTimeLimit() throws Throwable {
        DynamicTest slow = dynamicTest("slow", () -> {
            now = now.plusSeconds(61);
            throw new AssertionError();
        });

        assertThat(outcomes(slow, dynamicTest("late", () -> {})))
                .containsExactly("slow aborted", "late aborted", "slow failed");
    }

    /** Takes the tests from an iterator, as JUnit does. */
    private List<String> outcomes(DynamicTest... cases) throws Throwable {
        List<String> outcomes = new ArrayList<>();
        Iterator<DynamicTest> tests = SecondChance.of(Stream.of(cases), () -> now, Duration.ofMinutes(1))
                .iterator();
        while (tests.hasNext()) {
            DynamicTest test = tests.next();
            try {
                test.getExecutable().execute();
                outcomes.add(test.getDisplayName() + " passed");
            } catch (TestAbortedException e) {
                outcomes.add(test.getDisplayName() + " aborted");
            } catch (AssertionError e) {
                outcomes.add(test.getDisplayName() + " failed");
            }
        }
        return outcomes;
    }
}
