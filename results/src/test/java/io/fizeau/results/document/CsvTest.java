package io.fizeau.results.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class CsvTest {
    @Test
    void shouldQuoteFieldsWithDelimiters() {
        assertThat(Csv.line(List.of("a", "b,c", "say \"x\"", "two\nlines", "")))
                .isEqualTo("a,\"b,c\",\"say \"\"x\"\"\",\"two\nlines\",\r\n");
    }

    @Test
    void shouldKeepWhiteSpaceLineBreaksAndLongFields() {
        final String text = "x".repeat(100_000);
        assertThat(Csv.line(List.of("#a", " b ", "c\rd", "e\r\nf", "\"", text)))
                .isEqualTo("#a, b ,\"c\rd\",\"e\r\nf\",\"\"\"\"," + text + "\r\n");
        assertThat(Csv.line(Collections.nCopies(2_000, "1"))).isEqualTo("1,".repeat(1_999) + "1\r\n");
        assertThat(Csv.line(List.of(""))).isEqualTo("\r\n");
    }

    @Test
    void shouldWriteNumbersWithoutExponentAndWithoutLoss() {
        assertThat(DoubleStream.of(8_000, 1e-9, 1.5e20, -0.25, 1e15 + 0.5).mapToObj(Csv::number))
                .containsExactly("8000", "0.000000001", "150000000000000000000", "-0.25", "1000000000000000.5");
        final Random random = new Random(7);
        for (int i = 0; i < 1_000; i++) {
            final double value = random.nextGaussian() * Math.pow(10, random.nextInt(40) - 20);
            assertThat(Double.parseDouble(Csv.number(value))).isEqualTo(value);
            assertThat(Csv.number(value)).doesNotContain("E");
        }
    }

    @Test
    void shouldWriteNonFiniteNumbersAsEmptyFields() {
        assertThat(Csv.number(Double.NaN)).isEmpty();
        assertThat(Csv.number(Double.POSITIVE_INFINITY)).isEmpty();
    }
}
