package io.fizeau.transports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks over the registry that an option name has one unit and one meaning. */
class OptionNamesTest {
    private final Transports registry = Transports.installed();

    @Test
    void shouldGiveEachNameOneUnit() {
        assertThat(byName(options(), OptionNamesTest::unit))
                .containsKeys("liveness", "windowBytes", "windowDatagrams")
                .allSatisfy((name, units) -> assertThat(units).as(name).hasSize(1));
    }

    /** A choice describes its own values, which differ between transports. */
    @Test
    void shouldGiveEachQuantityOneDescription() {
        assertThat(byName(options().filter(option -> option.choices().isEmpty()), Option::description))
                .allSatisfy((name, descriptions) -> assertThat(descriptions)
                        .as("%s: define it in StandardOptions", name)
                        .hasSize(1));
    }

    private Stream<Option<?>> options() {
        return Stream.<Stream<List<Option<?>>>>of(
                        Stream.of(CommonOptions.all()),
                        registry.transports().values().stream().map(transport -> transport.options()),
                        registry.layers().values().stream().map(layer -> layer.options()))
                .flatMap(lists -> lists)
                .flatMap(List::stream);
    }

    private static Map<String, Set<String>> byName(Stream<Option<?>> options, Function<Option<?>, String> property) {
        return options.collect(groupingBy(Option::name, mapping(property, toSet())));
    }

    private static String unit(Option<?> option) {
        if (!option.choices().isEmpty()) {
            return "choice";
        }
        return option.allowedValues().contains("bytes")
                ? "bytes"
                : option.defaultValue().getClass().getSimpleName();
    }
}
