package io.fizeau.transports.consensus;

import io.fizeau.core.memory.MemoryAccount;
import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * The reservation for the in-memory logs of a cluster. It is made when a client's command arrives, because a node cannot
 * reject an entry later. One thread at a time reserves; any thread may close.
 */
sealed interface LogMemory {
    /**
     * Reserves the log entries for a command.
     *
     * @param nodes the number of nodes in this process.
     * @throws io.fizeau.core.memory.MemoryBudgetExceededException if the command must be rejected.
     */
    void reserve(int commandBytes, int nodes);

    /** Releases the reservation. Idempotent. */
    void close();

    /** The reservation for {@link LogEntryRing}, whose slots can all grow to the longest entry and never shrink. */
    final class RingLogMemory implements LogMemory {
        private final MemoryAccount memory = new MemoryAccount();
        private final long slots;
        private int slotBytes; // the reserving thread

        RingLogMemory(final int slots) {
            this.slots = slots;
        }

        @Override
        public void reserve(final int commandBytes, final int nodes) {
            if (LogEntryRing.COMMAND_OFFSET + commandBytes > slotBytes) {
                final int grownBytes = BitUtil.findNextPositivePowerOfTwo(LogEntryRing.COMMAND_OFFSET + commandBytes);
                memory.reserve(nodes * slots * (grownBytes - slotBytes), 0);
                slotBytes = grownBytes;
            }
        }

        @Override
        public void close() {
            memory.close();
        }
    }

    /** The reservation for MicroRaft, which retains a snapshot interval of entries and a tenth of the previous one. */
    final class CompactedLogMemory implements LogMemory {
        private static final int SEGMENT_COMMANDS = MicroRaftReplica.COMMITS_BEFORE_SNAPSHOT / 10;
        private static final int SEGMENTS = 12;
        /** Short commands always pass: only further commits lead to the snapshot that frees memory. */
        private static final int UNCOUNTED_COMMAND_BYTES = 128;

        private final MemoryAccount[] segments = new MemoryAccount[SEGMENTS];
        private int current; // the reserving thread, as is the next one
        private int commands;
        private boolean isClosed; // guarded by this

        CompactedLogMemory() {
            Arrays.setAll(segments, i -> new MemoryAccount());
        }

        @Override
        public void reserve(final int commandBytes, final int nodes) {
            if (commandBytes > UNCOUNTED_COMMAND_BYTES) {
                segments[current].reserve((long) nodes * commandBytes, 0);
            }
            commands++;
            if (commands == SEGMENT_COMMANDS) {
                rotate();
            }
        }

        private synchronized void rotate() {
            if (!isClosed) {
                commands = 0;
                current = (current + 1) % SEGMENTS;
                segments[current].close();
                segments[current] = new MemoryAccount();
            }
        }

        @Override
        public synchronized void close() {
            isClosed = true;
            Arrays.stream(segments).forEach(MemoryAccount::close);
        }
    }
}
