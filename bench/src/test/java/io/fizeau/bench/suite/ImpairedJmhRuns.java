package io.fizeau.bench.suite;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The base class of tests that run shortened suites over a TUN device in a network namespace. */
@Timeout(value = 8, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("release")
public abstract class ImpairedJmhRuns {

    private static final String LINK = "tun";

    @TempDir
    protected Path directory;

    protected Map<String, Double> rows = new LinkedHashMap<>();

    protected Map<String, String> notes = new LinkedHashMap<>();

    @BeforeAll
    static void assumeLinkAvailable() {
        assumeTun();
    }

    protected void run(final String benchmark, final int milliseconds, final String... params) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                // Another JMH may run on this machine.
                "-Djmh.ignoreLock=true",
                "-cp",
                System.getProperty("java.class.path"),
                ImpairedRun.class.getName(),
                LINK,
                benchmark,
                directory.resolve("notes.json").toString(),
                Integer.toString(milliseconds)));
        command.addAll(List.of(params));
        final Path out = directory.resolve("out.txt");
        final Process process = NetworkNamespace.start(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(out.toFile()));
        try {
            assertThat(process.waitFor(150, TimeUnit.SECONDS))
                    .as("terminates in time")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        final String text = Files.readString(out);
        assertThat(process.exitValue()).as(text).isZero();
        for (final String line : text.lines().toList()) {
            final String[] tokens = line.split(" ", 3);
            if (tokens.length == 3 && tokens[0].equals("row")) {
                rows.put(tokens[1], Double.valueOf(tokens[2]));
            } else if (tokens.length == 3 && tokens[0].equals("note")) {
                notes.put(tokens[1], tokens[2]);
            }
        }
        System.out.println(benchmark + ' ' + List.of(params) + '\n' + text);
    }
}
