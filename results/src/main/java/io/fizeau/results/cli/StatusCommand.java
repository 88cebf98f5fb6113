package io.fizeau.results.cli;

import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunParts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** How far a run on a cluster is. */
@Command(
        name = "status",
        description = "Shows the progress of a run of 'fizeau submit'.",
        footer = {"", "Exit status: 0 if all parts are complete, 1 if not, 2 for input that cannot be used."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class StatusCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "its folder, name or label, or '" + RunChoice.LATEST + "' (the default)")
    private String run = RunChoice.LATEST;

    @Mixin
    private RunsFolder runs = new RunsFolder();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws InterruptedException {
        final Path folder = runs.resolve(run);
        final RunFiles files = RunFiles.open(folder);
        final RunParts parts = new RunParts(files);
        ProblemLines.problems(spec.commandLine().getErr(), files.warnings());
        ProblemLines.problems(spec.commandLine().getErr(), parts.problems());
        final boolean isComplete = parts.complete() == parts.planned();
        final PrintWriter out = spec.commandLine().getOut();
        out.println("parts     " + parts.complete() + " of " + parts.planned() + " complete"
                + (isComplete ? "" : ", " + (parts.begun() - parts.complete()) + " running or ended early"));
        if (!isComplete) {
            jobs(parts.jobs()).forEach(line -> out.println("job       " + line));
        }
        if (parts.begun() > 0) {
            ProblemLines.print(out, "more      ./fizeau show " + folder);
        }
        out.flush();
        if (!parts.problems().isEmpty()) {
            return ResultsCommand.BAD_INPUT;
        }
        return isComplete ? 0 : 1;
    }

    /** What Slurm says of them; nothing of those that have ended. */
    private static List<String> jobs(final List<String> numbers) throws InterruptedException {
        try {
            final Process squeue = new ProcessBuilder(
                            "squeue", "--noheader", "--jobs=" + String.join(",", numbers), "--format=%i %T %R")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            final List<String> lines = new String(squeue.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return squeue.waitFor() != 0 || lines.isEmpty()
                    ? List.of("none runs or waits: see the logs in the run folder")
                    : lines;
        } catch (final IOException e) {
            return List.of("unknown here: " + e.getMessage());
        }
    }
}
