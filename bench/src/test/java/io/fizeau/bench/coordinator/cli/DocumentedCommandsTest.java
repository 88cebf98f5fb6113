package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fizeau.bench.common.settings.LaunchSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** Parses the command lines in the docs and scripts, without executing them. */
class DocumentedCommandsTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern FENCED_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern GENERATED_TABLE = Pattern.compile("<!-- fizeau: (.*?) -->");
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^|[\\s/($])fizeau +((?:--)?[a-z].*?)(?=, |$)");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])+");
    private static final Pattern END_OF_COMMAND = Pattern.compile("[|&;<>].*|\\d>.*|\\.\\.\\.");
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z_,.]*|\\$.*");

    private final CommandLine root = FizeauCommand.commandLine(LaunchSettings.fromSystem());

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of("README.md", "CONTRIBUTING.md", "SECURITY.md", "notebooks/README.md")
                                    .map(ROOT::resolve),
                            docs.filter(file -> file.toString().endsWith(".md")).sorted())
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldParseTheCommandsOfAPage(Path page) throws IOException {
        assertThat(errorsInMarkdown(Files.readString(page))).as(page.toString()).isEmpty();
    }

    @Test
    void shouldParseTheCommandsOfTheCiScript() throws IOException {
        List<List<String>> commands = commands(Files.readString(ROOT.resolve(".ci/run")));

        assertThat(commands).isNotEmpty();
        assertThat(commands.stream().flatMap(command -> errors(command, true))).isEmpty();
    }

    @Test
    void shouldParseTheCommandsOfTheReferenceRuns() throws IOException {
        List<JsonNode> commands = new JsonMapper()
                .readTree(ROOT.resolve("results/reference/plan.json").toFile())
                .findValues("command");

        assertThat(commands).isNotEmpty();
        assertThat(commands.stream()
                        .map(command ->
                                command.valueStream().map(JsonNode::asText).toList())
                        .flatMap(command -> errors(command, true)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Use `./fizeau pack RUN`.                        | 1",
                "Use `fizeau show~RUN --colour`.                 | 1",
                "Use `fizeau serve --colour`.                    | 1",
                "```sh~./fizeau run \\~  --rounds many~```       | 1",
                "```sh~./fizeau compare one   # comment~```      | 1",
                "<!-- fizeau: show quick --colour -->            | 1",
                "Use `fizeau compare` or `fizeau run --rounds N` | 0"
            })
    void shouldDetectStaleCommands(String markdown, int errorCount) {
        assertThat(errorsInMarkdown(markdown.replace('~', '\n'))).hasSize(errorCount);
    }

    private List<String> errorsInMarkdown(String markdown) {
        Stream<String> examples = Stream.concat(
                FENCED_BLOCK.matcher(markdown).results().map(MatchResult::group),
                GENERATED_TABLE.matcher(markdown).results().map(match -> "fizeau " + match.group(1)));
        Stream<String> mentions = INLINE_CODE
                .matcher(FENCED_BLOCK.matcher(markdown).replaceAll(""))
                .results()
                .map(match -> match.group(1).replace('\n', ' '));
        return Stream.concat(
                        examples.flatMap(code -> commands(code).stream()).flatMap(command -> errors(command, true)),
                        mentions.flatMap(code -> commands(code).stream()).flatMap(command -> errors(command, false)))
                .toList();
    }

    /** Returns the arguments of each invocation in shell code. */
    private static List<List<String>> commands(String code) {
        return COMMAND.matcher(code.replace("\\\n", " ").replaceAll("(?m)(^|\\s)#.*", ""))
                .results()
                .map(command -> WORD.matcher(command.group(1))
                        .results()
                        .map(MatchResult::group)
                        .takeWhile(word -> !END_OF_COMMAND.matcher(word).matches())
                        .map(word -> word.replaceAll("\\)\"?$|['\"]", ""))
                        .toList())
                .toList();
    }

    /** Returns the parse errors. A command that is only mentioned in a sentence may lack required arguments. */
    private Stream<String> errors(List<String> arguments, boolean isComplete) {
        if (!Commands.names().contains(arguments.get(0)) && !arguments.get(0).startsWith("-")) {
            return Stream.of(Commands.unknown(arguments.get(0)));
        }
        root.getCommandSpec().parser().collectErrors(true);
        root.getSubcommands()
                .values()
                .forEach(command -> command.getCommandSpec().parser().collectErrors(true));
        Set<Exception> errors = new LinkedHashSet<>();
        root.parseArgs(arguments.toArray(String[]::new))
                .asCommandLineList()
                .forEach(command -> errors.addAll(command.getParseResult().errors()));
        errors.removeIf(error -> !isComplete && error instanceof MissingParameterException);
        errors.removeIf(error -> error instanceof ParameterException e
                && e.getValue() != null
                && PLACEHOLDER.matcher(e.getValue()).matches());
        return errors.stream().map(error -> "fizeau " + String.join(" ", arguments) + ": " + error.getMessage());
    }
}
