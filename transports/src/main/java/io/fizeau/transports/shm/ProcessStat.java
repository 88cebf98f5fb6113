package io.fizeau.transports.shm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Parses {@code proc_pid_stat(5)}, whose second field (comm) may contain any character. Stateless. */
final class ProcessStat {
    private static final int STATE_FIELD = 3;
    private static final int START_TIME_FIELD = 22;

    private ProcessStat() {}

    /** Returns the process state letter. Z and X mean dead. */
    static char state(final byte[] line, final int length) throws IOException {
        return (char) line[offsetAfterComm(line, length)];
    }

    /** Returns the start time in clock ticks since boot. */
    static long startTicks(final byte[] line, final int length) throws IOException {
        final int start = offsetAfterComm(line, length);
        final String fields = new String(line, start, length - start, StandardCharsets.US_ASCII);
        return Long.parseLong(fields.split(" ", -1)[START_TIME_FIELD - STATE_FIELD]);
    }

    private static int offsetAfterComm(final byte[] line, final int length) throws IOException {
        int index = length - 1;
        while (index >= 0 && line[index] != ')') {
            index--;
        }
        if (index < 0 || index + 2 >= length) {
            throw new IOException("malformed proc_pid_stat(5) line");
        }
        return index + 2;
    }
}
