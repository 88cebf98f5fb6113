package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** Parses the command lines in the docs and scripts, without executing them. */
class DocumentedCommandsTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern FENCED_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern GENERATED_TABLE = Pattern.compile("<!-- fizeau: (.*?) -->");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^|[\\s/($])fizeau +((?:--)?[a-z](?:\"[^\"\\n]*\"|.)*?)(?=, |$)");
    private static final Pattern SPEC = Pattern.compile("([a-z][a-z0-9-]*)\\?(\\w+=[\\w=&.:-]*)");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])+");
    private static final Pattern END_OF_COMMAND = Pattern.compile("[|&;<>].*|\\d>.*|\\.\\.\\.");
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z_,.]*|\\$.*");

    private final CommandLine root = FizeauCommand.commandLine(LaunchSettings.fromSystem());

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(
                                            "README.md",
                                            "CONTRIBUTING.md",
                                            "SECURITY.md",
                                            "CHANGELOG.md",
                                            "notebooks/README.md",
                                            "results/reference/README.md")
                                    .map(ROOT::resolve),
                            docs.filter(file -> file.toString().endsWith(".md")).sorted())
                    .toList();
        }
    }

    @Test
    void shouldStateTheAccuracyOfEverySuite() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/accuracy.md"));

        assertThat(BuiltInSuites.all()).allSatisfy(suite -> assertThat(page).contains('`' + suite.label() + '`'));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldParseTheCommandsOfAPage(Path page) throws IOException {
        assertThat(errorsInMarkdown(Files.readString(page))).as(page.toString()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldNameOnlyExistingOptionsInSpecs(Path page) throws IOException {
        assertThat(unknownOptions(Files.readString(page))).as(page.toString()).isEmpty();
    }

    @Test
    void shouldDetectStaleOptions() {
        assertThat(unknownOptions("`aeron-udp?mtu=8k&window=1m+raft?size=3`, `my-wire?size=3`"))
                .containsExactly("aeron-udp?window", "raft?size");
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldLinkToExistingFilesAndHeadings(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            if (!Files.exists(target)
                    || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                broken.add(link.group());
            }
        }

        assertThat(broken).as(page.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {".ci/run", ".ci/release"})
    void shouldParseTheCommandsOfTheCiScripts(String script) throws IOException {
        List<List<String>> commands = commands(Files.readString(ROOT.resolve(script)));

        assertThat(commands).isNotEmpty();
        assertThat(commands.stream().flatMap(command -> errors(command, true))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Use `./fizeau pack RUN`.                        | 1",
                "Use `fizeau show~RUN --colour`.                 | 1",
                "Use `fizeau serve --colour`.                    | 1",
                "```sh~./fizeau run \\~  --rounds many~```       | 1",
                "```sh~./fizeau compare       # comment~```      | 1",
                "<!-- fizeau: show quick --colour -->            | 1",
                "Use `fizeau compare` or `fizeau run --rounds N` | 0"
            })
    void shouldDetectStaleCommands(String markdown, int errorCount) {
        assertThat(errorsInMarkdown(markdown.replace('~', '\n'))).hasSize(errorCount);
    }

    /** Returns the options in specs that a built-in transport or layer lacks. */
    private static List<String> unknownOptions(String text) {
        Transports registry = Transports.installed();
        Map<String, List<Option<?>>> options = new HashMap<>();
        registry.layers().forEach((name, layer) -> options.put(name, layer.options()));
        registry.transports()
                .forEach((name, transport) -> options.put(
                        name,
                        Stream.concat(transport.options().stream(), CommonOptions.all().stream())
                                .toList()));
        return SPEC.matcher(text)
                .results()
                .filter(spec -> options.containsKey(spec.group(1)))
                .flatMap(spec -> Stream.of(spec.group(2).split("&", -1))
                        .map(option -> option.replaceFirst("=.*", ""))
                        .filter(name -> options.get(spec.group(1)).stream()
                                .noneMatch(option -> option.name().equals(name)))
                        .map(name -> spec.group(1) + '?' + name))
                .toList();
    }

    /** Returns the anchors that GitHub derives from the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line ->
                        line.replaceAll("^#+ |[^\\w -]", "").replace(' ', '-').toLowerCase(Locale.ROOT))
                .toList();
    }

    private List<String> errorsInMarkdown(String page) {
        String markdown = page.replaceAll("(?m)^Usage: fizeau .*", "");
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
            return Stream.of(Commands.unknownCommandMessage(arguments.get(0)));
        }
        root.getCommandSpec().parser().collectErrors(true);
        root.getSubcommands()
                .values()
                .forEach(command -> command.getCommandSpec().parser().collectErrors(true));
        Set<Exception> errors = new LinkedHashSet<>();
        root.parseArgs(arguments.toArray(String[]::new)).asCommandLineList().forEach(command -> {
            errors.addAll(command.getParseResult().errors());
            errors.addAll(valueErrors(command));
        });
        errors.removeIf(error -> !isComplete && error instanceof MissingParameterException);
        errors.removeIf(error -> error instanceof ParameterException e
                && e.getValue() != null
                && PLACEHOLDER.matcher(e.getValue()).matches());
        return errors.stream().map(error -> "fizeau " + String.join(" ", arguments) + ": " + error.getMessage());
    }

    /** Picocli only collects the values of an experiment's keys. A preset is excluded, because it may name the reader's file. */
    private static List<Exception> valueErrors(CommandLine command) {
        List<Exception> errors = new ArrayList<>();
        for (ExperimentKind kind : List.of(ExperimentKind.SUITES, ExperimentKind.SWEEP)) {
            for (ExperimentKey<?> key : ExperimentKeys.ofCommand(kind)) {
                List<String> texts = KeyOptions.texts(command.getCommandSpec(), key);
                if (kind.command().equals(command.getCommandName())
                        && !key.equals(PRESET)
                        && !texts.stream().allMatch(PLACEHOLDER.asMatchPredicate())) {
                    try {
                        key.parse(texts.stream()
                                .map(text -> text.replace("=@", "=@" + ROOT + "/"))
                                .toList());
                    } catch (ExperimentException e) {
                        errors.add(e);
                    }
                }
            }
        }
        return errors;
    }
}
