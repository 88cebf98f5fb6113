package io.fizeau.bench.coordinator.hosts;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Submits jobs to a Slurm cluster through its command-line tools. Stateless. */
final class Slurm {
    private static final Pattern MAX_ARRAY_SIZE = Pattern.compile("MaxArraySize\\s*=\\s*(\\d+)");
    private static final Pattern ADDRESS = Pattern.compile("NodeAddr=(\\S+)");
    private static final int DEFAULT_MAX_ARRAY_SIZE = 1001;

    /** A single long option whose value the user has not quoted. */
    private static final Pattern OPTION_TO_QUOTE = Pattern.compile("(--[\\w-]+=)(?![\"']|.* --?\\w)(.+)");

    private Slurm() {}

    /** Returns a job's script. Its argument is the number of the first part of its array. */
    static String script(final SlurmJob job) {
        final Path folder = job.folder();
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
                #SBATCH --requeue
                #SBATCH --output=%s
                %sset -euo pipefail

                part=$((${1:-0} + ${SLURM_ARRAY_TASK_ID:-0}))
                servers=$(scontrol show hostnames "$SLURM_JOB_NODELIST" | grep -vx "$SLURMD_NODENAME" | paste -sd,)

                # After a requeue, discard the results of the previous attempt.
                [ "${SLURM_RESTART_COUNT:-0}" = 0 ] || rm -rf %s/parts/$part
                status=0
                %s %s --hosts "localhost,$servers" --via srun --out %s/parts/$part --seed $((%d + part)) %s || status=$?

                # A run detects a failed node long before SlurmdTimeout expires, so it requeues itself, at most three times.
                # The last task's SLURM_JOB_ID would requeue the whole array.
                if [ $status != 0 ] && [ "${SLURM_RESTART_COUNT:-0}" -lt 3 ] && ! timeout 20 srun --overlap true; then
                    scontrol requeue "${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID"
                fi
                exit $status
                """,
                job.label(),
                job.nodes(),
                directiveValue(folder.toString().replace("%", "%%") + "/logs/%A-%a.txt"),
                job.sbatchOptions().stream().map(Slurm::directive).collect(Collectors.joining()),
                HostShell.quoted(folder.toString()),
                HostShell.quoted(job.home() + "/fizeau"),
                job.command(),
                HostShell.quoted(folder.toString()),
                job.seed(),
                HostShell.quoted(folder.resolve(SlurmJob.PART_EXPERIMENT).toString()));
    }

    static void requireInstalled() {
        if (SystemCommand.find("sbatch").isEmpty()) {
            throw TransportException.badRequest("sbatch is not installed: use --hosts instead of --slurm");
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
        return HostShell.quoted(value).equals(value)
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Submits a script as a job array, or as several if the parts exceed the cluster's {@code MaxArraySize}.
     *
     * @return the job IDs.
     * @throws TransportException if Slurm is missing or rejects the job.
     */
    static List<String> submit(final Path script, final int parts) {
        final Matcher maxArraySize =
                MAX_ARRAY_SIZE.matcher(SystemCommand.runChecked(List.of("scontrol", "show", "config")));
        final int partsPerArray = Math.max(
                1, (maxArraySize.find() ? Integer.parseInt(maxArraySize.group(1)) : DEFAULT_MAX_ARRAY_SIZE) - 1);
        final List<String> jobs = new ArrayList<>();
        for (int first = 0; first < parts; first += partsPerArray) {
            final int last = Math.min(partsPerArray, parts - first) - 1;
            jobs.add(SystemCommand.runChecked(List.of(
                            "sbatch", "--parsable", "--array=0-" + last, script.toString(), Integer.toString(first)))
                    .strip()
                    .split(";", 2)[0]);
        }
        return jobs;
    }

    /** Returns the {@code NodeAddr} of a node, or its name if it has none. */
    static String address(final String node) {
        final Matcher address =
                ADDRESS.matcher(SystemCommand.runChecked(List.of("scontrol", "--oneliner", "show", "node", node)));
        return address.find() ? address.group(1) : node;
    }
}
