package io.fizeau.results.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingTextTest {
    private static final List<Factor> FACTORS = List.of(
            Factor.of("jmh.method", List.of("get", "put")),
            Factor.of("lock", List.of("a", "b", "c", "d")),
            Factor.of("size", List.of("10k", "1", "1k", "10", "100")));

    private static final List<List<String>> ALL = JmhGrid.cross("m=get,put lock=a,b,c,d size=1,10,100,1k,10k").stream()
            .map(setting -> List.copyOf(setting.values()))
            .toList();

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            .*;                        ''
            get .*;                    in get
            .* [ab] .*;                with lock=a or b
            .* [abd] .*;               with lock other than c
            .*k;                       from size=1k
            .* 10*;                    up to size=100
            .* (10|100|1k);            from size=10 to 1k
            .* (1|10k);                at size=1 or 10k
            put c 10;                  in put and with lock=c and at size=10
            get a 1k|put a 1.*;        in 6 of 10 settings with lock=a
            get (a 1|b 10|c 1k|d 10k); in 4 of 40 settings
            get a 1|put b 1;           in 2 of 40 settings
            get (a 1|b 10);            in 2 of 40 settings
            """)
    void shouldNameExactlyTheSettingsOrCountThem(String pattern, String text) {
        List<List<String>> some = ALL.stream()
                .filter(setting -> String.join(" ", setting).matches(pattern))
                .toList();

        assertThat(SettingText.of(some, ALL, FACTORS)).isEqualTo(text);
    }
}
