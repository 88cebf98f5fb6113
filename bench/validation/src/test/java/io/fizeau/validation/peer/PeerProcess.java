package io.fizeau.validation.peer;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A program of a reference. It is killed if it outlives any case, which also ends a wait for its output. Not thread-safe. */
final class PeerProcess {
    private static final long LIFETIME_MINUTES = 20;

    final Process process;

    PeerProcess(List<String> command) throws IOException {
        process =
                FizeauProcess.withDefaultJit(command).redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(LIFETIME_MINUTES, TimeUnit.MINUTES).execute(process::destroyForcibly);
    }

    void writeLine(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /** Blocks until a line has a match, and returns the numbers in its groups. */
    double[] await(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        StringBuilder skipped = new StringBuilder();
        for (String line = process.inputReader().readLine();
                line != null;
                line = process.inputReader().readLine()) {
            Matcher match = pattern.matcher(line);
            if (match.find()) {
                return IntStream.rangeClosed(1, match.groupCount())
                        .mapToDouble(
                                group -> Double.parseDouble(match.group(group).replace(",", "")))
                        .toArray();
            }
            skipped.append('\n').append(line);
        }
        throw new IOException("a reference exited with "
                + process.onExit().join().exitValue() + " before it printed " + regex + skipped);
    }

    static void signal(String name, Stream<ProcessHandle> processes) throws IOException, InterruptedException {
        String ids = processes.map(process -> " " + process.pid()).collect(Collectors.joining());
        if (!ids.isEmpty()) {
            new ProcessBuilder("sh", "-c", "kill -" + name + ids).start().waitFor();
        }
    }
}
