package io.fizeau.core.tck;

import java.time.Duration;

/**
 * The result of one TCK test in one configuration.
 *
 * @param test the name of the test method.
 * @param config the threading modes and server location; empty if the test is not parameterised.
 * @param status the status.
 * @param reason one line that states why the test failed or was skipped; empty if it passed.
 * @param trace the counters and recent events of both sides; empty if the test passed or was skipped.
 * @param duration the elapsed time.
 */
public record TckTestResult(
        String test, String config, TckTestStatus status, String reason, String trace, Duration duration) {
    /** Returns the display name, which consists of the test name and the configuration. */
    public String name() {
        return config.isEmpty() ? test : test + " (" + config + ")";
    }
}
