package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.coordinator.runfolder.GitIgnore;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Json;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.transports.link.EnvironmentOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Slurm job array that measures one experiment. Each part runs all rounds on its own nodes. Immutable.
 *
 * @param command {@code run} or {@code sweep}.
 * @param jar the JMH jar whose benchmarks the parts divide among them; empty if each part runs the whole experiment.
 * @param nodes the number of nodes of each part.
 * @param sbatchOptions more options for sbatch.
 * @param seed the seed of the first part; each part adds its number.
 * @param folder the absolute path of the run folder, on a file system that all nodes share.
 * @param home the directory of the launcher, on the same file system.
 */
public record SlurmJob(
        String command,
        Optional<String> jar,
        String label,
        int parts,
        int nodes,
        List<String> sbatchOptions,
        long seed,
        Path folder,
        Path home) {
    /** The name of the file with the experiment that each part runs. It lacks the keys that submit the Slurm job. */
    private static final String PART_EXPERIMENT = "part.yaml";

    /** Makes the node that runs the script the client, and the part's other nodes the servers. */
    private static final String HOSTS_OPTIONS =
            "--hosts \"$SLURMD_NODENAME,$(scontrol show hostnames \"$SLURM_JOB_NODELIST\" | grep -vx \"$SLURMD_NODENAME\" | paste -sd,)\" --via srun";

    /** A single long option whose value the user has not quoted. */
    private static final Pattern OPTION_TO_QUOTE = Pattern.compile("(--[\\w-]+=)(?![\"']|.* --?\\w)(.+)");

    /**
     * Returns the job script, whose argument is the number of the first part of its array.
     *
     * @throws TransportException if sbatch cannot parse the folder's path or an option.
     */
    public String script() {
        // A backslash disables the filename patterns of sbatch, and a line break ends a directive.
        if (!folder.toString().matches("[^\\\\\\p{Cc}]*")) {
            throw TransportException.badRequest(
                    "Slurm cannot write to a path with a backslash or a control character: choose another --out");
        }
        return String.format(
                Locale.ROOT,
                """
                #!/bin/bash
                #SBATCH --job-name=fizeau-%s
                #SBATCH --nodes=%d --ntasks-per-node=1 --exclusive
                #SBATCH --requeue --open-mode=append
                #SBATCH --output=%s
                %sset -euo pipefail

                # Every JVM echoes the options of its environment, which can have passwords, and the log is in the run folder.
                without_jvm_options() {
                    trap '' INT TERM
                    grep -a -v --line-buffered -E 'Picked up (%s): ' || true
                }

                part=$((${1:-0} + ${SLURM_ARRAY_TASK_ID:-0}))

                # After a requeue, discard the results of the previous attempt.
                [ "${SLURM_RESTART_COUNT:-0}" = 0 ] || rm -rf %s/parts/$part
                status=0
                %s %s %s --out %s%s --seed $((%d + part)) %s 2>&1 | without_jvm_options || status=$?

                # A run detects a failed node long before SlurmdTimeout expires, so it requeues itself, at most three times.
                # The last task's SLURM_JOB_ID would requeue the whole array.
                if [ $status != 0 ] && [ "${SLURM_RESTART_COUNT:-0}" -lt 3 ] && ! timeout 20 srun --overlap true; then
                    scontrol requeue "${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID"
                fi
                exit $status
                """,
                label,
                nodes,
                directiveValue(folder.toString().replace("%", "%%") + "/logs/%A-%a.txt"),
                sbatchOptions.stream().map(SlurmJob::directive).collect(Collectors.joining()),
                String.join("|", EnvironmentOptions.VARIABLES),
                ShellCommand.quoted(folder.toString()),
                ShellCommand.quoted(home + "/fizeau"),
                command,
                jar.map(file -> ShellCommand.quoted(file) + " --part $part/" + parts)
                        .orElse(HOSTS_OPTIONS),
                ShellCommand.quoted(folder.toString()),
                jar.isPresent() ? "" : "/parts/$part",
                seed,
                ShellCommand.quoted(folder.resolve(PART_EXPERIMENT).toString()));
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
            final Path jobScript = folder.resolve("job.sh");
            GitIgnore.createDirectories(Objects.requireNonNull(folder.getParent()));
            Files.createDirectory(folder);
            Files.createDirectory(folder.resolve("parts"));
            Files.createDirectory(folder.resolve("logs"));
            Files.writeString(folder.resolve(RunFolder.EXPERIMENT_FILE), experiment);
            Files.writeString(folder.resolve(PART_EXPERIMENT), partExperiment);
            Files.writeString(jobScript, script);
            Files.setPosixFilePermissions(jobScript, PosixFilePermissions.fromString("rwxr-xr-x"));
            final List<String> jobIds = Slurm.submit(jobScript, parts);
            Files.writeString(
                    folder.resolve("job.json"),
                    Json.MAPPER.writeValueAsString(Map.of("parts", parts, "jobs", jobIds)) + '\n');
            out.println("Submitted job " + String.join(" and ", jobIds) + ": " + NumberFormats.pluralize(parts, "part")
                    + " of " + NumberFormats.pluralize(nodes, "node"));
            out.println("Progress and results: " + ShellCommand.fizeau("show", folder.toString()));
            out.println("To cancel: scancel " + String.join(" ", jobIds));
        } catch (final FileAlreadyExistsException e) {
            throw TransportException.badRequest(e.getFile() + " already exists: choose another --label or --out", e);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + folder + ": " + e.getMessage(), e);
        }
    }

    private static String directive(final String option) {
        if (option.chars().anyMatch(Character::isISOControl)) {
            throw TransportException.badRequest(
                    "--sbatch cannot contain control characters: give each option its own --sbatch");
        }
        final Matcher matcher = OPTION_TO_QUOTE.matcher(option);
        return "#SBATCH " + (matcher.matches() ? matcher.group(1) + directiveValue(matcher.group(2)) : option) + '\n';
    }

    /** Quotes a value for the parser of sbatch, which is not a shell. */
    private static String directiveValue(final String value) {
        return ShellCommand.quoted(value).equals(value)
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
