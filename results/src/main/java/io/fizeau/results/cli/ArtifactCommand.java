package io.fizeau.results.cli;

import io.fizeau.results.artifact.ArtifactGenerator;
import io.fizeau.results.artifact.ArtifactProfile;
import io.fizeau.results.artifact.ProcessCommandRunner;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The maintainers' tool behind {@code results/reference/artifact}. It is not a command of {@code fizeau}. */
@Command(
        name = "results/reference/artifact",
        description =
                "Repeats the reference runs, regenerates the charts and tables, and checks the claims in the docs.",
        footer = {
            "",
            "Exit status: 0 if all steps succeeded and no claim is broken, 1 otherwise, 2 for bad input.",
            "A failed run keeps its predecessor in results/reference."
        },
        mixinStandardHelpOptions = true)
public final class ArtifactCommand implements Callable<Integer> {
    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "short (about 2 hours) or full (about 6 hours); default: ${DEFAULT-VALUE}")
    private ArtifactProfile profile = ArtifactProfile.SHORT;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME[,NAME...]",
            description =
                    "repeat only these runs of results/reference/plan.json, then update tables and figures and check claims; 'tables' updates only the tables in the docs")
    private List<String> runNames = List.of();

    @Option(names = "--check", description = "only check the claims against the existing runs")
    private boolean isCheckOnly;

    @Option(names = "--home", hidden = true, defaultValue = "${sys:fizeau.home:-.}")
    private Path home = Path.of("");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private ArtifactCommand() {}

    /** Runs the tool and exits with its {@link ExitStatus}. */
    public static void main(final String[] arguments) {
        System.exit(CommandErrors.install(new CommandLine(new ArtifactCommand()), failure -> false)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        final Path projectRoot = home.toAbsolutePath().normalize();
        if (!Files.exists(projectRoot.resolve("docs/claims.json"))) {
            throw new ResultsException(
                    projectRoot + ": has no docs/claims.json, so it is not a Fizeau source tree; clone the repository");
        }
        final ArtifactGenerator generator = new ArtifactGenerator(
                projectRoot,
                new ProcessCommandRunner(projectRoot),
                spec.commandLine().getOut(),
                System::nanoTime);
        final boolean isGenerated = isCheckOnly
                || generator.generate(
                        profile,
                        runNames,
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return generator.checkClaims() && isGenerated ? ExitStatus.OK : ExitStatus.FAILED;
    }
}
