package io.fizeau.results.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FieldsTest {
    @Test
    void shouldPreserveValueTypesAndOrderInJson() {
        final Fields fields = new Fields()
                .with("text", "a \"b\"")
                .with("count", 3)
                .with("share", 0.25)
                .with("unknown", Double.NaN)
                .with("flag", true)
                .with("list", List.of("x", 2))
                .with("map", Map.of("inner", 1.5))
                .with("fields", new Fields().with("deep", "y"));
        assertThat(fields)
                .hasToString("{\"text\":\"a \\\"b\\\"\",\"count\":3,\"share\":0.25,\"unknown\":null,\"flag\":true,"
                        + "\"list\":[\"x\",2],\"map\":{\"inner\":1.5},\"fields\":{\"deep\":\"y\"}}");
    }

    @Test
    void shouldWriteLosslessCsvFieldsAndLeaveMissingValuesEmpty() {
        final Fields fields = new Fields()
                .with("rate", 8.8e7)
                .with("ratio", 0.1 + 0.2)
                .with("unknown", Double.POSITIVE_INFINITY)
                .with("reasons", List.of("one", "two"));
        assertThat(fields.csvValue("rate")).isEqualTo("88000000");
        assertThat(fields.csvValue("ratio")).isEqualTo("0.30000000000000004");
        assertThat(fields.csvValue("unknown")).isEmpty();
        assertThat(fields.csvValue("reasons")).isEqualTo("one; two");
        assertThat(fields.csvValue("absent")).isEmpty();
    }

    @Test
    void shouldReplaceValueInPlace() {
        final Fields fields = new Fields().with("a", 1).with("b", 2).with("a", 3);
        assertThat(fields.with(new Fields().with("b", 4))).hasToString("{\"a\":3,\"b\":4}");
    }
}
