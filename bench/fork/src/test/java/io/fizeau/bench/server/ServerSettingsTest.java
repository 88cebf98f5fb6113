package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSettingsTest {
    private static final ServerSettings SETTINGS =
            new ServerSettings("7+4-5:2", "1", Optional.of(CpuSet.parse("0-3,8")), IdleMode.SLEEP, "constant:1ms", 16);

    @Test
    void shouldEncodeEverySettingByItsName() {
        List<String> arguments = new ArrayList<>(SETTINGS.arguments());
        Collections.reverse(arguments);

        assertThat(ServerSettings.parse(arguments)).isEqualTo(SETTINGS);
        assertThat(arguments)
                .map(argument -> argument.substring(0, argument.indexOf('=')))
                .containsExactlyInAnyOrderElementsOf(Stream.of(ServerSettings.class.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList());
    }

    @Test
    void shouldRejectAMissingRepeatedOrUnknownSetting() {
        List<String> valid = SETTINGS.arguments();
        for (List<String> arguments : List.of(
                valid.subList(1, valid.size()),
                Stream.concat(valid.stream(), Stream.of("serverCpu=1")).toList(),
                Stream.concat(valid.stream(), Stream.of("home=/etc")).toList())) {
            assertThatThrownBy(() -> ServerSettings.parse(arguments)).hasMessageContaining("must have the form");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, CALLER_POLLS, YIELD", "2, CALLER_POLLS, SPIN", "2, LIBRARY_QUEUE, YIELD", "3, LIBRARY_QUEUE, SPIN"})
    void shouldSpinOnItsOwnHostOnlyWithASpareCpu(int cpuCount, WaitModel waitModel, IdleMode expected) {
        assertThat(ServerSettings.onOwnHost("auto", IdleMode.SPIN, "none").idleModeOn(cpuCount, waitModel))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "tcp-nio,                     BATCHED, SPIN",
        "aeron-udp?driverThreading=invoker, BATCHED, SPIN",
        "aeron-udp?driverThreading=shared,  BATCHED, YIELD",
        "aeron-udp?driverThreading=shared,  EACH,     SPIN"
    })
    void shouldYieldOnlyToTheThreadsOfAMediaDriver(String spec, SendMode sends, IdleMode expected) {
        assertThat(ServerSettings.preferredIdleMode(Transports.installed().resolve(spec), sends))
                .isEqualTo(expected);
    }
}
