package io.fizeau.results.cli;

import io.fizeau.results.run.RunParts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Prints the progress of a run that has parts. */
final class JobProgress {
    private JobProgress() {}

    static boolean isComplete(final RunParts parts) {
        return parts.completeCount() == parts.plannedCount();
    }

    /** Prints the number of complete parts and, for an incomplete run, the state of its jobs. */
    static void print(final RunParts parts, final PrintWriter out) {
        final String summary = "parts     " + parts.completeCount() + " of " + parts.plannedCount() + " complete";
        if (isComplete(parts)) {
            ConsoleMessages.print(out, summary);
        } else {
            final int unfinishedCount = parts.startedCount() - parts.completeCount();
            final String missing =
                    parts.missingParts().stream().map(String::valueOf).collect(Collectors.joining(", "));
            ConsoleMessages.print(
                    out,
                    summary
                            + (unfinishedCount > 0 ? ", " + unfinishedCount + " running or ended early" : "")
                            + (missing.isEmpty() ? "" : "; missing: part " + missing));
            jobStates(parts.jobIds()).forEach(line -> ConsoleMessages.print(out, "job       " + line));
        }
    }

    /** Returns one line for each job that is pending or running. */
    private static List<String> jobStates(final List<String> jobIds) {
        if (jobIds.isEmpty()) {
            return List.of(); // the parts of a CI matrix
        }
        // The run folder is untrusted.
        if (!jobIds.stream().allMatch(id -> id.matches("\\d{1,18}"))) {
            return List.of("unknown: the run has no valid job ids");
        }
        try {
            final Process squeue = new ProcessBuilder(
                            "squeue", "--noheader", "--jobs=" + String.join(",", jobIds), "--format=%i %T %R")
                    .redirectErrorStream(true)
                    .start();
            final List<String> lines = new String(squeue.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (squeue.waitFor() != 0) { // also if Slurm has forgotten the jobs
                return List.of("unknown (" + String.join(" ", lines) + "): see the logs in the run folder");
            }
            return lines.isEmpty() ? List.of("none is pending or running: see the logs in the run folder") : lines;
        } catch (final IOException e) {
            return List.of("unknown: " + e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of("unknown: interrupted");
        }
    }
}
