package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.THRESHOLD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WARMUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.experiment.OptionValues;
import io.fizeau.core.settings.Quantity;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.NumberParser;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a value has the same syntax in every module and command. */
class ValueSyntaxTest {
    private static final long SEED = 65;

    @TempDir
    Path home;

    @Test
    void shouldParseAlikeInCoreAndResults() {
        Random random = new Random(SEED);
        for (int i = 0; i < 10_000; i++) {
            String text = pick(random, ",,,,-,+,., ")
                    + (random.nextLong() >>> random.nextInt(1, 64))
                    + pick(random, ",,.,e3, ,.5,." + random.nextInt(1_000_000))
                    + pick(random, ",%,%%,ns,us,\u00b5s,\u03bcs,ms,s,m,h,d,min,MS,bit,kbit,mbit,gbit,tbit,Mbit,k");

            assertAgreement(Quantity.PERCENTAGE, text, NumberParser.percent(text));
            assertAgreement(Quantity.DURATION, text, NumberParser.durationNs(text));
            assertAgreement(Quantity.BIT_RATE, text, NumberParser.bitsPerSecond(text));
        }
    }

    /** A command that accepts the threshold goes on to reject the missing run. */
    @ParameterizedTest
    @CsvSource({"0.05%, true", "100%, true", "1, false", "0.02, false", "2 %, false", "0%, false", "101%, false"})
    void shouldAcceptTheSameThresholdsInRunShowAndCompare(String text, boolean isValid) {
        String option = "--threshold=" + text;
        String missing = home.resolve("missing").toString();
        String rejection = text + " is not allowed: it takes more than 0% and at most 100%";

        DryRun run = DryRun.of(home, "run", "--transports=tcp-nio,tcp-blocking", "--suites=roundtrip", option);

        assertThat(isValid ? run.plan() : run.error()).contains(isValid ? "tcp-nio" : rejection);
        assertThat(error("show", missing, option)).contains(isValid ? missing : rejection);
        assertThat(error("compare", missing, missing + 2, option)).contains(isValid ? missing : rejection);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ms", "1500us", "600ms", "1s", "90s", "5m", "90m", "48h"})
    void shouldRoundTripDurations(String text) {
        assertThat(WARMUP.format(WARMUP.parse(List.of(text)))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "0s", "-1s", "999us", "61m", "1.0000001ms", "999999999999999h"})
    void shouldReportTheRangeOfADuration(String text) {
        assertThatThrownBy(() -> OptionValues.parseDuration("--time", text, Duration.ofHours(1)))
                .hasMessageContaining("--time " + text + " is not allowed: it takes a time from 1ms to 1h");
    }

    @Test
    void shouldRoundTripPercentages() {
        for (int i = 1; i <= 10_000; i++) {
            String text = Quantity.PERCENTAGE.format(BigDecimal.valueOf(i, 2));

            assertThat(THRESHOLD.format(THRESHOLD.parse(List.of(text)))).isEqualTo(text);
        }
    }

    private static String pick(Random random, String choices) {
        String[] values = choices.split(",", -1);
        return values[random.nextInt(values.length)];
    }

    private static void assertAgreement(Quantity quantity, String text, double value) {
        assertThat(quantity.parse(text).map(BigDecimal::doubleValue))
                .as("%s '%s', seed %d", quantity, text, SEED)
                .isEqualTo(Optional.of(value).filter(Double::isFinite));
    }

    private String error(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        PrintStream originalErr = System.err;
        System.setErr(stream);
        try {
            LaunchSettings settings = new LaunchSettings(home, new Terminal(stream, false, 120), List.of(arguments));
            assertThat(FizeauCommand.execute(settings)).isEqualTo(ExitStatus.BAD_INPUT);
        } finally {
            System.setErr(originalErr);
        }
        return output.toString(StandardCharsets.UTF_8);
    }
}
