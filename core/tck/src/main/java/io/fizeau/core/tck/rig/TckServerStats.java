package io.fizeau.core.tck.rig;

import io.fizeau.core.transport.CloseReason;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of the counters of a {@link TckServer}.
 *
 * @param opened the number of connections that opened.
 * @param messages the number of consumed messages.
 * @param bytes their total length.
 * @param retries the number of RETRY results.
 * @param accepted the listener's accepted count.
 * @param rejected the listener's rejected count.
 * @param closeReasons the reasons of the closed connections, in the order in which they opened.
 * @param violations the contract violations; empty if there are none.
 */
public record TckServerStats(
        long opened,
        long messages,
        long bytes,
        long retries,
        long accepted,
        long rejected,
        List<CloseReason> closeReasons,
        String violations) {
    /** Stores an unmodifiable copy of the list. */
    public TckServerStats {
        closeReasons = List.copyOf(closeReasons);
    }

    String toLine() {
        final StringBuilder line = new StringBuilder();
        line.append(opened)
                .append(' ')
                .append(messages)
                .append(' ')
                .append(bytes)
                .append(' ')
                .append(retries);
        line.append(' ')
                .append(accepted)
                .append(' ')
                .append(rejected)
                .append(' ')
                .append(closeReasons.size());
        for (final CloseReason reason : closeReasons) {
            line.append(' ').append(reason);
        }
        return line.append(' ').append(violations.replace('\n', ' ')).toString();
    }

    static TckServerStats parse(final String line) {
        final String[] fields = line.split(" ", -1);
        final int count = Integer.parseInt(fields[6]);
        final List<CloseReason> closeReasons = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            closeReasons.add(CloseReason.valueOf(fields[7 + i]));
        }
        final String violations = String.join(" ", List.of(fields).subList(7 + count, fields.length));
        return new TckServerStats(
                Long.parseLong(fields[0]),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                closeReasons,
                violations);
    }
}
