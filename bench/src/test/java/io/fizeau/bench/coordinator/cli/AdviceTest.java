package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.JarArguments;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.validity.Advice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * A message names only options that each command that can print it accepts. Otherwise it names the other command too, as in
 * {@code 'fizeau run --rates'}, describes the setting in words, or comes from {@link Advice}.
 */
class AdviceTest {
    private static final String BENCH = "src/main/java/io/fizeau/bench/";
    private static final String FORK = "fork/" + BENCH;
    private static final String RESULTS = "../results/src/main/java/io/fizeau/results/";
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*+)\"");
    private static final Pattern OTHER_COMMAND = Pattern.compile("fizeau (\\w+)([^']*)");
    private static final Pattern OPTION = Pattern.compile("(?<=[ '(])(--[a-z-]*|-(?:wi|w|i|r|f|to))(?![\\w-])");

    @TempDir
    Path home;

    private enum Caller {
        RUN,
        SWEEP,
        JAR,
        PLAIN
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                BENCH + "engine | RUN JAR | ''",
                BENCH + "engine/ForkOutcome.java | SWEEP | ''",
                BENCH + "coordinator/jar | JAR | ''",
                BENCH + "coordinator/sweep | SWEEP | ''",
                // The jar's only option that is not JMH's.
                BENCH + "coordinator/plain | PLAIN | --plugin",
                BENCH + "coordinator/link | RUN SWEEP PLAIN | ''",
                BENCH + "coordinator/runner | RUN SWEEP | ''",
                BENCH + "coordinator/source/JmhLock.java | RUN SWEEP JAR | ''",
                BENCH + "coordinator/runfolder | RUN SWEEP JAR | ''",
                FORK + "common | RUN SWEEP PLAIN | ''",
                FORK + "suite | RUN | ''",
                // That of Docker.
                FORK + "fork | RUN SWEEP | --shm-size",
                // Those of prlimit.
                "studies/consensus/src/main | RUN SWEEP | --pid --fsize",
                "studies/scale/src/main | RUN SWEEP | ''",
                // Only a command that accepts --replay has a trace to spread.
                RESULTS + "validity | RUN SWEEP JAR PLAIN | --spread"
            })
    void shouldNameOnlyAcceptedOptionsInMessages(Path sources, String callers, String exceptions) throws IOException {
        List<String> messages = messages(sources);

        assertThat(messages).isNotEmpty();
        for (String caller : callers.split(" ", -1)) {
            assertThat(messages)
                    .allSatisfy(message -> assertThat(rejected(Caller.valueOf(caller), message))
                            .as(caller)
                            .isSubsetOf(exceptions.split(" ", -1)));
        }
    }

    @ParameterizedTest
    @EnumSource(Advice.class)
    void shouldAdaptAdviceToTheCommand(Advice advice) throws IOException {
        Run run = RunReader.read(Path.of("../results/reference/overview"));
        Run sweep = RunReader.read(Path.of("../results/src/test/runs/sweep.zip"));
        Run plain = RunReader.read(Files.write(
                home.resolve("jmh.json"), run.files().jmhResults().get(0).readAllBytes()));

        assertThat(rejected(Caller.RUN, advice.text(run))).isEmpty();
        assertThat(rejected(Caller.JAR, advice.text(run))).isEmpty();
        assertThat(rejected(Caller.SWEEP, advice.text(sweep))).isEmpty();
        assertThat(rejected(Caller.PLAIN, advice.text(plain))).isEmpty();
        assertThat(rejected(Caller.SWEEP, advice.text(run))).isNotEmpty();
        assertThat(rejected(Caller.PLAIN, advice.text(run))).isNotEmpty();
    }

    private static List<String> messages(Path sources) throws IOException {
        List<String> messages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java") && !path.endsWith("Advice.java"))
                    .toList()) {
                LITERAL.matcher(Files.readString(file).replaceAll("\"\\s+\\+ \"", ""))
                        .results()
                        .forEach(literal -> messages.add(literal.group(1)));
            }
        }
        return messages;
    }

    /** Ignores an option at the start of a message, which is the subject of an error. */
    private List<String> rejected(Caller caller, String message) {
        Stream<String> ofRun = OTHER_COMMAND
                .matcher(message)
                .results()
                .filter(command -> command.group(1).equals("run"))
                .flatMap(command -> rejected(Caller.RUN, command.group(2)).stream());
        Stream<String> own = OPTION.matcher(OTHER_COMMAND.matcher(message).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .filter(option -> !accepts(caller, option));
        return Stream.concat(ofRun, own).toList();
    }

    private boolean accepts(Caller caller, String option) {
        try {
            return switch (caller) {
                case RUN -> accepts(ExperimentKind.SUITES, option);
                case SWEEP -> accepts(ExperimentKind.SWEEP, option);
                case JAR -> accepts(ExperimentKind.JAR, option);
                case PLAIN -> new CommandLineOptions(option, "50").getIncludes().isEmpty();
            };
        } catch (CommandLineOptionException | TransportException rejected) {
            return false;
        }
    }

    private boolean accepts(ExperimentKind kind, String option) {
        if (option.startsWith("--")) {
            return List.of("--", "--out", "--wait", "--dry-run").contains(option)
                    || ExperimentKeys.ofCommand(kind).stream()
                            .anyMatch(key -> key.appliesTo(kind) && key.option().equals(option));
        }
        return kind == ExperimentKind.JAR
                ? JarArguments.parse(List.of(option, "50")).withoutJvmOptions().contains(option)
                : DryRun.of(home, kind.command(), "--transports=tcp-nio", "--suites=openloop", "--", option, "50")
                                .status()
                        == 0;
    }
}
