package io.fizeau.bench.coordinator.hosts;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.NumberFormats;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A Slurm job array that measures one experiment. Each part runs all rounds on its own nodes. Immutable.
 *
 * @param command {@code run} or {@code sweep}.
 * @param nodes the number of nodes of each part.
 * @param sbatchOptions more options for sbatch.
 * @param seed the seed of the first part; each part adds its number.
 * @param folder the absolute path of the run folder, on a file system that all nodes share.
 * @param home the directory of the launcher, on the same file system.
 */
public record SlurmJob(
        String command,
        String label,
        int parts,
        int nodes,
        List<String> sbatchOptions,
        long seed,
        Path folder,
        Path home) {
    /** The experiment without the keys that submit it. */
    static final String PART_EXPERIMENT = "part.yaml";

    /**
     * Returns the job script.
     *
     * @throws TransportException if sbatch cannot parse the folder's path or an option.
     */
    public String script() {
        return Slurm.script(this);
    }

    /**
     * Creates the run folder, submits the job, and prints how to follow it.
     *
     * @param experiment the resolved experiment, in YAML.
     * @param partExperiment the experiment of a part, in YAML.
     * @throws TransportException if Slurm is missing or rejects the job.
     */
    public void submit(final String experiment, final String partExperiment, final PrintStream out) {
        final String script = script();
        Slurm.requireInstalled();
        try {
            final Path job = folder.resolve("job.sh");
            Files.createDirectories(Objects.requireNonNull(folder.getParent()));
            Files.createDirectory(folder);
            Files.createDirectory(folder.resolve("parts"));
            Files.createDirectory(folder.resolve("logs"));
            Files.writeString(folder.resolve(RunFolder.EXPERIMENT), experiment);
            Files.writeString(folder.resolve(PART_EXPERIMENT), partExperiment);
            Files.writeString(job, script);
            Files.setPosixFilePermissions(job, PosixFilePermissions.fromString("rwxr-xr-x"));
            final List<String> ids = Slurm.submit(job, parts);
            Files.writeString(
                    folder.resolve("job.json"),
                    new ObjectMapper().writeValueAsString(Map.of("parts", parts, "jobs", ids)) + '\n');
            out.println("Submitted job " + String.join(" and ", ids) + ": " + NumberFormats.pluralize(parts, "part")
                    + " of " + nodes + " nodes");
            out.println("Progress and results: ./fizeau show " + folder);
            out.println("To cancel: scancel " + String.join(" ", ids));
        } catch (final FileAlreadyExistsException e) {
            throw TransportException.badRequest(e.getFile() + " exists already: choose another --label or --out", e);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + folder + ": " + e.getMessage(), e);
        }
    }
}
