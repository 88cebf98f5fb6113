package io.fizeau.bench.coordinator.hosts;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Submits jobs to a Slurm cluster through its command-line tools. Stateless. */
final class Slurm {
    private static final Pattern MAX_ARRAY_SIZE = Pattern.compile("MaxArraySize\\s*=\\s*(\\d+)");
    private static final Pattern ADDRESS = Pattern.compile("NodeAddr=(\\S+)");
    private static final Pattern JOB_ID = Pattern.compile("^(\\d+)(;\\S+)?$", Pattern.MULTILINE);
    private static final int DEFAULT_MAX_ARRAY_SIZE = 1001;

    private Slurm() {}

    static void requireInstalled() {
        if (SystemCommand.find("sbatch").isEmpty()) {
            throw TransportException.badRequest("sbatch is not installed: use --hosts instead of --slurm");
        }
    }

    /**
     * Submits a script as a job array, or as several if the parts exceed the cluster's {@code MaxArraySize}.
     *
     * @return the job IDs.
     * @throws TransportException if Slurm is missing or rejects the job.
     */
    static List<String> submit(final Path script, final int partCount) {
        final Matcher maxArraySize =
                MAX_ARRAY_SIZE.matcher(SystemCommand.runChecked(List.of("scontrol", "show", "config")));
        final int partsPerArray = Math.max(
                1, (maxArraySize.find() ? Integer.parseInt(maxArraySize.group(1)) : DEFAULT_MAX_ARRAY_SIZE) - 1);
        final List<String> jobIds = new ArrayList<>();
        for (int firstPart = 0; firstPart < partCount; firstPart += partsPerArray) {
            final int lastTaskIndex = Math.min(partsPerArray, partCount - firstPart) - 1;
            jobIds.add(jobId(SystemCommand.runChecked(List.of(
                    "sbatch",
                    "--parsable",
                    "--array=0-" + lastTaskIndex,
                    script.toString(),
                    Integer.toString(firstPart)))));
        }
        return jobIds;
    }

    /** Returns the ID in the output of {@code sbatch --parsable}, which may also have warnings. */
    static String jobId(final String output) {
        final Matcher id = JOB_ID.matcher(output);
        if (!id.find()) {
            throw TransportException.badRequest("sbatch printed no job ID: " + output.strip());
        }
        return id.group(1);
    }

    /** Returns the {@code NodeAddr} of a node, or its name if it has none. */
    static String address(final String node) {
        final Matcher address =
                ADDRESS.matcher(SystemCommand.runChecked(List.of("scontrol", "--oneliner", "show", "node", node)));
        return address.find() ? address.group(1) : node;
    }
}
