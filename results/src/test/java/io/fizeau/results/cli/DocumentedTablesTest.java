package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.cli.RunCommands.CliOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the text between {@code <!-- fizeau: ARGUMENTS -->} and {@code <!-- /fizeau -->} in the docs is the output
 * of {@code ./fizeau ARGUMENTS}. {@code ARGUMENTS | part 2} selects the second of the parts that blank lines separate, and {@code part 2,3} two of them.
 * {@code -Dgolden.update=true} rewrites the pages.
 */
class DocumentedTablesTest {
    private static final Path ROOT = Path.of("..");
    private static final String START = "<!-- fizeau:";
    private static final String END = "<!-- /fizeau -->";
    private static final Pattern BLOCK =
            Pattern.compile("(" + START + " (.+?)(?: \\| part ([\\d,]+))? -->\n)(?s:.*?)" + END);
    /** The pages name runs relative to the project's root, but tests run in the module's directory. */
    private static final String DOCUMENTED_DIRECTORY = "results/reference/";

    private static final String ACTUAL_DIRECTORY = "../" + DOCUMENTED_DIRECTORY;

    static List<Path> pagesWithTables() throws IOException {
        final List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            for (final Path file : files.sorted().toList()) {
                if (file.toString().endsWith(".md") && Files.readString(file).contains(START)) {
                    pages.add(file);
                }
            }
        }
        return pages;
    }

    @ParameterizedTest
    @MethodSource("pagesWithTables")
    void shouldShowTheOutputOfTheReferenceRuns(final Path page) throws IOException {
        final String expected = regenerate(Files.readString(page));
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(page, expected);
        }

        assertThat(page)
                .as("%s is out of date: run this test with -Dgolden.update=true", page)
                .usingCharset("UTF-8")
                .hasContent(expected);
    }

    @Test
    void shouldReplaceAStaleTable() {
        final String start = START + " show results/reference/fsync | part 1 -->\n";

        assertThat(regenerate("before\n" + start + "outdated\n" + END + "\nafter"))
                .startsWith("before\n" + start + "```text\nFizeau ")
                .doesNotContain("outdated", "\n\n")
                .endsWith("\n```\n" + END + "\nafter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            show results/reference/missing -->~<!-- /fizeau -->         ; exit status
            show results/reference/fsync --colour -->~<!-- /fizeau -->  ; exit status
            show results/reference/fsync | part 99 -->~<!-- /fizeau --> ; parts
            show results/reference/fsync -->~                           ; malformed
            """)
    void shouldRejectABlockThatCannotBeGenerated(final String block, final String message) {
        assertThatThrownBy(() -> regenerate(START + ' ' + block.replace('~', '\n')))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message);
    }

    private static String regenerate(final String page) {
        assertThat(BLOCK.matcher(page).results().count())
                .withFailMessage("a block is malformed, or lacks its " + END)
                .isEqualTo(page.split(START, -1).length - 1L);
        final Map<String, String> outputs = new HashMap<>();
        return BLOCK.matcher(page).replaceAll(block -> {
            final String output = outputs.computeIfAbsent(block.group(2), DocumentedTablesTest::execute);
            final String table = block.group(3) == null
                    ? output
                    : Stream.of(block.group(3).split(","))
                            .map(number -> part(output, Integer.parseInt(number)))
                            .collect(Collectors.joining("\n\n"));
            return Matcher.quoteReplacement(block.group(1) + "```text\n" + table + "\n```\n" + END);
        });
    }

    private static String execute(final String arguments) {
        final CliOutcome outcome = RunCommands.execute((Object[])
                arguments.replace(DOCUMENTED_DIRECTORY, ACTUAL_DIRECTORY).split(" +", -1));
        assertThat(outcome.status())
                .as("exit status of 'fizeau %s': %s", arguments, outcome.errors())
                .isEqualTo(ExitStatus.OK);
        assertThat(outcome.errors()).as("errors of 'fizeau %s'", arguments).isEmpty();
        return outcome.out()
                .replace(ACTUAL_DIRECTORY, DOCUMENTED_DIRECTORY)
                .replace("./fizeau ", "fizeau ")
                .strip();
    }

    private static String part(final String output, final int number) {
        final String[] parts = output.split("\n\n+", -1);
        assertThat(parts).as("parts of the output").hasSizeGreaterThanOrEqualTo(number);
        return parts[number - 1];
    }
}
