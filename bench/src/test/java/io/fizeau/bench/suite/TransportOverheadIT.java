package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.fork.fixture.ClosedLoopTrial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.SendMode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Costs that an adapter must not add to its transport. */
@Timeout(120)
@Tag("ci")
class TransportOverheadIT {
    private static final int MESSAGES = 100;
    private static final Path SMAPS = Path.of("/proc/self/smaps");
    private static final Pattern LOG_MAPPING =
            Pattern.compile("(?m)^(.*\\.logbuffer.*)\\nSize: +(\\d+) kB\\n(?:.*\\n)*?Rss: +(\\d+) kB");

    @ParameterizedTest
    @MethodSource("io.fizeau.bench.suite.SuitesIT#transports")
    void shouldNotStartAThreadPerMessage(final String transport) {
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try (ClosedLoopTrial trial = open(transport)) {
            final long before = threads.getTotalStartedThreadCount();

            trial.loop().verify(MESSAGES);

            assertThat(threads.getTotalStartedThreadCount() - before).isLessThan(MESSAGES / 2);
        }
    }

    @Test
    void shouldPreTouchMappedLogs() throws IOException {
        assumeTrue(Files.exists(SMAPS), "needs " + SMAPS);
        final String before = Files.readString(SMAPS);
        try (ClosedLoopTrial trial = open("aeron-ipc")) {
            trial.loop().verify(1);

            final List<MatchResult> mappings = LOG_MAPPING
                    .matcher(Files.readString(SMAPS))
                    .results()
                    .filter(mapping -> !before.contains(mapping.group(1)))
                    .toList();

            assertThat(mappings)
                    .isNotEmpty()
                    .allSatisfy(mapping -> assertThat(Long.parseLong(mapping.group(3)))
                            .as("resident KiB of " + mapping.group(1))
                            .isGreaterThan(Long.parseLong(mapping.group(2)) / 2));
        }
    }

    private static ClosedLoopTrial open(final String transport) {
        return ClosedLoopTrial.open(
                new TrialSettings(transport, SendMode.EACH, 32, TrialSettings.THREAD, "auto", "auto"));
    }
}
