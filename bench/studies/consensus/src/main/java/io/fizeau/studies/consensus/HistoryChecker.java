package io.fizeau.studies.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whether a history of the {@link KeyValueStore} is linearizable (Herlihy and Wing, 1990). Linearizability is
 * compositional, so each key is checked separately.
 *
 * <p>The general problem is NP-complete. Here each response has a version, which reveals the order of the writes, so the check
 * takes O(n log n) (Gibbons and Korach, <em>Testing Shared Memories</em>, 1997). A lost write shows as a version that is written
 * twice or read too low. A write that was executed twice shows as a version that no write explains.
 */
final class HistoryChecker {
    private final int key;
    /** The write that created each version, if a response identifies it. */
    private final Map<Long, ClientOperation> writes = new HashMap<>();

    private final Map<Long, List<ClientOperation>> reads = new HashMap<>();
    /** The writes that timed out and that no read has observed, by value. */
    private final Map<Long, ClientOperation> indeterminateWrites = new HashMap<>();

    private long maxVersion;

    private HistoryChecker(final int key) {
        this.key = key;
    }

    /** Returns the description of a violation, or empty if the history is linearizable. */
    static Optional<String> findViolation(final List<ClientOperation> history) {
        final Map<Integer, List<ClientOperation>> operationsByKey = history.stream()
                .collect(Collectors.groupingBy(operation -> operation.key, TreeMap::new, Collectors.toList()));
        return operationsByKey.entrySet().stream()
                .flatMap(entry -> new HistoryChecker(entry.getKey()).check(entry.getValue()).stream())
                .findFirst();
    }

    private Optional<String> check(final List<ClientOperation> operations) {
        return indexWrites(operations)
                .or(() -> indexReads(operations))
                .or(this::checkRealTimeOrder)
                .map(text -> "key " + key + ": " + text);
    }

    private Optional<String> indexWrites(final List<ClientOperation> operations) {
        for (final ClientOperation operation : operations) {
            if (operation.isWrite && !operation.hasReturned) {
                indeterminateWrites.put(operation.value, operation);
            } else if (operation.isWrite
                    && (operation.version < 1 || writes.put(operation.version, operation) != null)) {
                return Optional.of(
                        "version " + operation.version + " was written twice, so an acknowledged write was lost");
            }
            maxVersion = Math.max(maxVersion, operation.hasReturned ? operation.version : 0);
        }
        return Optional.empty();
    }

    private Optional<String> indexReads(final List<ClientOperation> operations) {
        for (final ClientOperation read : operations) {
            if (read.isWrite || !read.hasReturned) {
                continue;
            }
            final ClientOperation write = read.version < 1
                    ? null
                    : writes.computeIfAbsent(read.version, version -> indeterminateWrites.remove(read.value));
            final boolean isExplained =
                    write == null ? read.version == 0 && read.value == 0 : write.value == read.value;
            if (!isExplained) {
                return Optional.of("a read returned the value " + read.value + " at version " + read.version
                        + ", which no write created");
            }
            reads.computeIfAbsent(read.version, version -> new ArrayList<>()).add(read);
        }
        return Optional.empty();
    }

    /** Places each operation as early as the order of the versions allows. It must not have returned by then. */
    private Optional<String> checkRealTimeOrder() {
        // For a version that no response identifies, the timed-out write with the earliest call is the best
        // explanation.
        final Iterator<ClientOperation> spareWrites = indeterminateWrites.values().stream()
                .sorted(Comparator.comparingLong(write -> write.callNs))
                .iterator();
        long writtenNs = Long.MIN_VALUE;
        long lastReadNs = Long.MIN_VALUE;
        for (long version = 0; version <= maxVersion; version++) {
            if (version > 0) {
                if (!writes.containsKey(version) && !spareWrites.hasNext()) {
                    return Optional.of("no write explains version " + version + ", so a write was executed twice");
                }
                final ClientOperation write = writes.computeIfAbsent(version, any -> spareWrites.next());
                writtenNs = Math.max(Math.max(writtenNs, lastReadNs), write.callNs);
                if (write.hasReturned && write.returnNs < writtenNs) {
                    return Optional.of(
                            "an operation saw an older version after version " + version + " had been acknowledged");
                }
            }
            for (final ClientOperation read : reads.getOrDefault(version, List.of())) {
                if (read.returnNs < writtenNs) {
                    return Optional.of("an operation saw an older version after version " + version + " had been read");
                }
                lastReadNs = Math.max(lastReadNs, read.callNs);
            }
        }
        return Optional.empty();
    }
}
