package io.fizeau.bench.coordinator.hosts;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.namespace.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives work to a cluster, by the commands of Slurm. Stateless. */
final class Slurm {
    private static final Pattern MOST = Pattern.compile("MaxArraySize\\s*=\\s*(\\d+)");
    private static final Pattern ADDRESS = Pattern.compile("NodeAddr=(\\S+)");
    private static final int USUAL_MOST = 1001;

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

                # What this part has measured before one of its nodes was lost.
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
                Host.quoted(folder.toString()),
                Host.quoted(job.home() + "/fizeau"),
                job.command(),
                Host.quoted(folder.toString()),
                job.seed(),
                Host.quoted(folder.resolve(SlurmJob.PART_EXPERIMENT).toString()));
    }

    static void requireInstalled() {
        if (Command.find("sbatch").isEmpty()) {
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
        return Host.quoted(value).equals(value)
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Submits a script for a number of parts, in several arrays if the cluster takes no such long one.
     *
     * @return the numbers of the jobs.
     * @throws TransportException if Slurm refuses, or is not here.
     */
    static List<String> submit(final Path script, final int parts) {
        final Matcher most = MOST.matcher(Command.must(List.of("scontrol", "show", "config")));
        final int longest = Math.max(1, (most.find() ? Integer.parseInt(most.group(1)) : USUAL_MOST) - 1);
        final List<String> jobs = new ArrayList<>();
        for (int first = 0; first < parts; first += longest) {
            final int last = Math.min(longest, parts - first) - 1;
            jobs.add(Command.must(List.of(
                            "sbatch", "--parsable", "--array=0-" + last, script.toString(), Integer.toString(first)))
                    .strip()
                    .split(";", 2)[0]);
        }
        return jobs;
    }

    /** {@return the address of a node, as Slurm has it} */
    static String address(final String node) {
        final Matcher address = ADDRESS.matcher(Command.must(List.of("scontrol", "--oneliner", "show", "node", node)));
        return address.find() ? address.group(1) : node;
    }
}
