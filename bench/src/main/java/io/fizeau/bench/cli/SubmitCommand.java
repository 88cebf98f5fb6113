package io.fizeau.bench.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.hosts.Slurm;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures on the nodes of a cluster. */
@Command(
        name = "submit",
        description = {
            "Measures on nodes of a cluster that Slurm gives out: one runs the client, the others servers.",
            "With --array, each part has a pair of nodes and measures whole rounds, so that transports are compared on",
            "the same nodes. Slurm repeats a part whose node is lost. 'fizeau status' shows how far it is."
        },
        footer = {"", "Example: fizeau submit --array 10 run --transports tcp-nio,aeron-udp --rounds 2"},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class SubmitCommand implements Callable<Integer> {
    private final LaunchSettings settings;

    @Option(names = "--nodes", defaultValue = "2", paramLabel = "N", description = "nodes for each part; default: 2")
    private int nodes = 2;

    @Option(
            names = "--array",
            defaultValue = "1",
            paramLabel = "N",
            description = "how many parts; each runs the command with all its rounds; default: 1")
    private int parts = 1;

    @Option(
            names = "--sbatch",
            paramLabel = "OPTION",
            description = "an option of sbatch, such as --sbatch=--partition=net; may be given more than once")
    private List<String> more = new ArrayList<>();

    @Option(names = "--dry-run", description = "print the job script and submit nothing")
    private boolean isDry;

    @Option(names = "--label", defaultValue = "submit", description = "part of the run folder's name; default: submit")
    private String label = "submit";

    @Option(names = "--out", paramLabel = "DIR", description = "where run folders go, on a disk that all nodes share")
    private @Nullable Path out;

    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "run, sweep or aa, with its options")
    private List<String> command = List.of();

    SubmitCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        if (nodes < 2 || parts < 1) {
            throw TransportException.badRequest("--nodes takes 2 or more, and --array 1 or more");
        }
        if (!List.of("run", "sweep", "aa").contains(command.get(0))) {
            throw TransportException.badRequest(
                    "'" + command.get(0) + "' cannot be submitted: it takes run, sweep or aa, and their options");
        }
        final Path runs = (out == null ? settings.runs() : out).toAbsolutePath();
        final Path folder = runs.resolve(RunFolder.name(Instant.now(), RunFolder.checkedLabel(label)));
        final String script = Slurm.script(label, nodes, more, folder, settings.home(), command);
        final PrintStream text = settings.terminal().out();
        if (isDry) {
            text.print(script);
            return FizeauCommand.OK;
        }
        try {
            final Path job = folder.resolve("job.sh");
            Files.createDirectories(runs);
            Files.createDirectory(folder);
            Files.createDirectories(folder.resolve("parts"));
            Files.createDirectories(folder.resolve("logs"));
            Files.writeString(job, script);
            Files.setPosixFilePermissions(job, PosixFilePermissions.fromString("rwxr-xr-x"));
            final List<String> jobs = Slurm.submit(job, parts);
            Files.writeString(
                    folder.resolve("job.json"),
                    new ObjectMapper().writeValueAsString(Map.of("parts", parts, "jobs", jobs)) + '\n');
            text.println("Submitted job " + String.join(" and ", jobs) + ": " + parts
                    + (parts == 1 ? " part on " : " parts, each on ") + nodes + " nodes");
            text.println("How far it is: ./fizeau status " + folder);
            text.println("To end it:     scancel " + String.join(" ", jobs));
            return FizeauCommand.OK;
        } catch (final FileAlreadyExistsException e) {
            throw TransportException.badRequest(e.getFile() + " exists already: choose another --label or --out", e);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + folder + ": " + e.getMessage(), e);
        }
    }
}
