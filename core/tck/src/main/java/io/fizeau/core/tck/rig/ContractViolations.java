package io.fizeau.core.tck.rig;

import java.util.ArrayList;
import java.util.List;

/** Collects contract violations from any thread, for the test thread to report. Thread-safe. */
public final class ContractViolations {
    private static final int MAX_RECORDED = 6;

    private final List<String> recorded = new ArrayList<>();
    private volatile long count; // written under the lock

    /** Records a one-line violation. The first few are retained, and the rest are only counted. */
    public synchronized void report(final String violation) {
        count = count + 1;
        if (recorded.size() < MAX_RECORDED) {
            recorded.add(violation);
        }
    }

    /** Returns the violations as one line, which is empty if there are none. */
    public synchronized String text() {
        final String text = String.join("; ", recorded);
        return count > recorded.size() ? text + "; and " + (count - recorded.size()) + " more" : text;
    }

    /** Fails the test if a violation was recorded. Cheap otherwise. */
    public void check() {
        if (count > 0) {
            throw new AssertionError(text());
        }
    }
}
