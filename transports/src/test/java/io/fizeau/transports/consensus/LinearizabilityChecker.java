package io.fizeau.transports.consensus;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/**
 * Checks whether the history of one register is linearizable: whether some order of the operations yields all results,
 * with each operation taking effect between its call and its return (Wing and Gong, <em>Testing and Verifying
 * Concurrent Objects</em>, 1993; memoization from Lowe, <em>Testing for linearizability</em>, 2017). Linearizability is
 * compositional, so registers are checked separately (Herlihy and Wing, 1990).
 */
final class LinearizabilityChecker {
    /** An operation that has not returned may take effect at any later time, or never. */
    static final long NEVER = Long.MAX_VALUE;

    private LinearizabilityChecker() {}

    /** The type of a register operation. Its result is the new value. */
    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    enum RegisterOperationKind {
        READ((value, argument) -> value),
        WRITE((value, argument) -> argument),
        ADD(Long::sum);

        static final List<RegisterOperationKind> ALL = List.of(values());

        final LongBinaryOperator apply;

        RegisterOperationKind(LongBinaryOperator apply) {
            this.apply = apply;
        }
    }

    /** An operation, with the times of its call and its return. */
    record RegisterOperation(RegisterOperationKind kind, long argument, long result, long callNs, long returnNs) {}

    /** Returns whether the history is linearizable for an initial value of 0. */
    static boolean isLinearizable(List<RegisterOperation> history) {
        List<RegisterOperation> operations = new ArrayList<>(history);
        operations.sort(Comparator.comparingLong(RegisterOperation::callNs));
        return new Search(operations).findLinearization();
    }

    /** An iterative depth-first search for a linearization. */
    private static final class Search {
        private final List<RegisterOperation> operations;
        private final BitSet linearized = new BitSet();
        private final Set<SearchState> visited = new HashSet<>();
        private final List<Integer> order = new ArrayList<>();
        private final List<Long> values = new ArrayList<>(List.of(0L));

        Search(List<RegisterOperation> operations) {
            this.operations = operations;
        }

        boolean findLinearization() {
            int candidate = 0;
            while (!isComplete()) {
                candidate = next(candidate);
                if (candidate >= 0) {
                    linearize(candidate);
                    candidate = 0;
                } else if (order.isEmpty()) {
                    return false;
                } else {
                    candidate = undo() + 1;
                }
            }
            return true;
        }

        private boolean isComplete() {
            for (int i = linearized.nextClearBit(0); i < operations.size(); i = linearized.nextClearBit(i + 1)) {
                if (operations.get(i).returnNs != NEVER) {
                    return false;
                }
            }
            return true;
        }

        /** An operation may come next if no other one has returned before its call. */
        private int next(int from) {
            long value = values.get(values.size() - 1);
            long firstReturn = NEVER;
            for (int i = linearized.nextClearBit(0); i < operations.size(); i = linearized.nextClearBit(i + 1)) {
                RegisterOperation operation = operations.get(i);
                if (operation.callNs > firstReturn) {
                    break;
                }
                firstReturn = Math.min(firstReturn, operation.returnNs);
            }
            for (int i = linearized.nextClearBit(from); i < operations.size(); i = linearized.nextClearBit(i + 1)) {
                RegisterOperation operation = operations.get(i);
                if (operation.callNs > firstReturn) {
                    return -1;
                }
                long after = operation.kind.apply.applyAsLong(value, operation.argument);
                if ((operation.returnNs == NEVER || after == operation.result) && isNew(i, after)) {
                    return i;
                }
            }
            return -1;
        }

        private boolean isNew(int operation, long value) {
            linearized.set(operation);
            boolean isNew = visited.add(new SearchState((BitSet) linearized.clone(), value));
            linearized.clear(operation);
            return isNew;
        }

        private void linearize(int operation) {
            linearized.set(operation);
            order.add(operation);
            RegisterOperation applied = operations.get(operation);
            values.add(applied.kind.apply.applyAsLong(values.get(values.size() - 1), applied.argument));
        }

        private int undo() {
            values.remove(values.size() - 1);
            int operation = order.remove(order.size() - 1);
            linearized.clear(operation);
            return operation;
        }
    }

    private record SearchState(BitSet linearized, long value) {}
}
