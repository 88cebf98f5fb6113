package io.fizeau.results.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutputFormatTest {
    private static final CommandOutput RESULT = new CommandOutput() {
        @Override
        public Document document(final boolean isAbridged) {
            final Grid grid = new Grid(GridColumn.left("name"), GridColumn.right("time"));
            grid.add(List.of("a|b", "8.30 us"));
            if (!isAbridged) {
                grid.add(List.of("more\u001b[31m", "1 s"));
            }
            return new Document(
                    40,
                    "A title",
                    List.of(new LabeledText("machine", "two processors and a rather long description")),
                    List.of(new DocumentTable("Times", grid, List.of(new LabeledText("highest", "10k/s")))),
                    List.of("[1] a note"),
                    List.of(
                            new LabeledText("next", "first"),
                            new LabeledText("next", "./fizeau run --rounds 20 --transports tcp-nio")));
        }

        @Override
        public Fields data() {
            return new Fields().with("name", "a|b").with("timeNs", 8300);
        }

        @Override
        public CsvRecords records() {
            return new CsvRecords(
                    "name,time_ns,note",
                    List.of(new Fields().with("time_ns", 8300).with("name", "a,b")));
        }
    };

    @Test
    void shouldWrapTextAndKeepCommandsOnOneLine() {
        assertThat(OutputFormat.TEXT.render(RESULT, true)).isEqualTo("""
                        A title
                        machine   two processors and a rather
                                  long description

                        Times
                        name     time
                        a|b   8.30 us
                        highest   10k/s

                        [1] a note
                        next      first
                                  ./fizeau run --rounds 20 --transports tcp-nio
                        """);
    }

    @Test
    void shouldAbridgeMarkdownLikeTextAndEscapeSpecialCharacters() {
        assertThat(OutputFormat.MARKDOWN.render(RESULT, true)).doesNotContain("| more");
        assertThat(OutputFormat.MARKDOWN.render(RESULT, false))
                .contains("| name | time |\n| :-- | --: |\n| a\\|b | 8.30 us |\n| more")
                .contains("- machine: two processors and a rather long description\n")
                .doesNotContain("\u001b");
    }

    @Test
    void shouldWriteCsvInTheOrderOfTheHeader() {
        assertThat(OutputFormat.CSV.render(RESULT, true)).isEqualTo("name,time_ns,note\r\n\"a,b\",8300,\r\n");
    }

    @Test
    void shouldWriteJsonThatEndsInALineBreak() {
        assertThat(OutputFormat.JSON.render(RESULT, true))
                .isEqualToIgnoringWhitespace("{\"name\": \"a|b\", \"timeNs\": 8300}")
                .endsWith("}\n");
    }
}
