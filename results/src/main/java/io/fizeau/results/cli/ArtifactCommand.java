package io.fizeau.results.cli;

import io.fizeau.results.artifact.Artifact;
import io.fizeau.results.artifact.Artifact.ArtifactProfile;
import io.fizeau.results.artifact.CommandRunner.ProcessCommandRunner;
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
            "Exit status: 0 if all went well and no claim is broken, 1 if not, 2 for bad input.",
            "A run that fails leaves its predecessor in results/reference."
        },
        mixinStandardHelpOptions = true)
public final class ArtifactCommand implements Callable<Integer> {
    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "short (an hour) or full (hours); default: ${DEFAULT-VALUE}")
    private ArtifactProfile profile = ArtifactProfile.SHORT;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME[,NAME...]",
            description =
                    "just these runs of results/reference/plan.json, then tables, figures and claims; 'tables' for no run and the tables in the docs")
    private List<String> only = List.of();

    @Option(names = "--check", description = "only check the claims against the existing runs")
    private boolean isCheck;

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
        final Path tree = home.toAbsolutePath().normalize();
        if (!Files.exists(tree.resolve("docs/claims.json"))) {
            throw new ResultsException(
                    tree + ": has no docs/claims.json, so it is no source tree of Fizeau; clone one");
        }
        final Artifact artifact = new Artifact(
                tree, new ProcessCommandRunner(tree), spec.commandLine().getOut(), System::nanoTime);
        final boolean isMade = isCheck
                || artifact.make(
                        profile,
                        only,
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return artifact.check() && isMade ? ExitStatus.OK : ExitStatus.FAILED;
    }
}
