package io.fizeau.results.artifact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refreshes generated tables in the docs. The text between {@code <!-- fizeau: ARGUMENTS -->} and
 * {@code <!-- /fizeau -->} is replaced with the output of {@code ./fizeau ARGUMENTS}. {@code ARGUMENTS | part 2}
 * selects the second of the sections separated by blank lines. If the command fails or has no such section, the table
 * is kept. Not thread-safe.
 */
final class DocTables {
    private static final Pattern BLOCK_PATTERN =
            Pattern.compile("(<!-- fizeau: (.+?)(?: \\| part (\\d))? -->\n)(.*?)(<!-- /fizeau -->)", Pattern.DOTALL);
    private static final Duration INACTIVITY_TIMEOUT = Duration.ofMinutes(2);

    private final Path projectRoot;
    private final CommandRunner runner;

    DocTables(final Path projectRoot, final CommandRunner runner) {
        this.projectRoot = projectRoot;
        this.runner = runner;
    }

    /** Returns {@code README.md} and all Markdown files under {@code docs}. */
    static List<Path> pages(final Path projectRoot) throws IOException {
        final List<Path> pages = new ArrayList<>();
        if (Files.exists(projectRoot.resolve("README.md"))) {
            pages.add(projectRoot.resolve("README.md"));
        }
        if (Files.isDirectory(projectRoot.resolve("docs"))) {
            try (Stream<Path> paths = Files.walk(projectRoot.resolve("docs"))) {
                paths.filter(page -> page.toString().endsWith(".md")).sorted().forEach(pages::add);
            }
        }
        return pages;
    }

    List<StepResult> refresh() throws IOException {
        final List<StepResult> results = new ArrayList<>();
        for (final Path page : pages(projectRoot)) {
            refresh(page, results);
        }
        return results;
    }

    private void refresh(final Path page, final List<StepResult> results) throws IOException {
        final String original = Files.readString(page);
        final Matcher blockMatcher = BLOCK_PATTERN.matcher(original);
        final StringBuilder text = new StringBuilder();
        while (blockMatcher.find()) {
            final String arguments = blockMatcher.group(2).strip();
            final String name = projectRoot.relativize(page) + ": " + arguments;
            final List<String> command = new ArrayList<>();
            command.add(projectRoot.resolve("fizeau").toString());
            command.addAll(List.of(arguments.split(" +")));
            final CommandExit exit =
                    runner.run(command, ReferenceRuns.logFile(projectRoot, "table"), INACTIVITY_TIMEOUT, line -> {});
            final String table = section(blockMatcher.group(3), exit.output().strip());
            if (exit.status() == 0 && !table.isEmpty()) {
                blockMatcher.appendReplacement(
                        text,
                        Matcher.quoteReplacement(
                                blockMatcher.group(1) + "```text\n" + table + "\n```\n" + blockMatcher.group(5)));
                results.add(StepResult.succeeded(name, "written"));
            } else {
                blockMatcher.appendReplacement(text, Matcher.quoteReplacement(blockMatcher.group()));
                final String reason = exit.status() == 0 ? "it printed nothing to show" : exit.describe();
                results.add(StepResult.failed(name, reason + "; the old table is kept"));
            }
        }
        blockMatcher.appendTail(text);
        if (!text.toString().equals(original)) {
            Files.writeString(page, text);
        }
    }

    /**
     * Returns the numbered section of the output: all of it if the number is null, or an empty string if there is no
     * such section.
     */
    private static String section(final @Nullable String sectionNumber, final String output) {
        if (sectionNumber == null) {
            return output;
        }
        final String[] sections = output.split("\n\n+", -1);
        final int index = Integer.parseInt(sectionNumber) - 1;
        return index >= 0 && index < sections.length ? sections[index] : "";
    }
}
