package io.fizeau.bench;

import io.fizeau.core.host.HostFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.OS;

/** What {@link ProcessHandle} does not tell about a process. Linux has it in {@code /proc}, but may lack {@code ps}. */
public final class ProcessTable {
    private ProcessTable() {}

    /** Returns whether a signal has stopped the process. */
    public static boolean isStopped(ProcessHandle process) {
        return read(process.pid(), "stat", "state").matches("(.*\\) )?T.*");
    }

    /** Returns the full command line. The JDK truncates it after 4,096 bytes, within a long class path. */
    public static String commandLine(long pid) {
        return read(pid, "cmdline", "command");
    }

    private static String read(long pid, String file, String keyword) {
        if (OS.LINUX.isCurrentOs()) {
            return new HostFiles(Path.of("/")).readText("/proc/" + pid + '/' + file);
        }
        try (BufferedReader ps = new ProcessBuilder("ps", "-ww", "-o", keyword + '=', "-p", Long.toString(pid))
                .start()
                .inputReader()) {
            return ps.lines().collect(Collectors.joining(" ")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
