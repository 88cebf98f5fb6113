package io.fizeau.bench.engine;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Child processes and their descendants, which a {@link ProcessReaper} terminates if this JVM is killed. Used by one thread. */
public final class ProcessTree implements AutoCloseable {
    private final List<ProcessHandle> roots;
    private List<ProcessHandle> members = List.of();
    private @Nullable ProcessReaper reaper;

    /** Takes ownership of processes that this JVM has started. */
    public ProcessTree(final List<ProcessHandle> roots) {
        this.roots = List.copyOf(roots);
        if (!roots.isEmpty()) {
            guard();
        }
    }

    /** Updates the members, and registers them with the reaper. Returns false if the reaper is not available. */
    public boolean guard() {
        members = liveProcesses();
        try {
            if (reaper == null) {
                reaper = new ProcessReaper();
            }
            reaper.guard(members);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Includes the processes that were found earlier, because an orphan is no longer a descendant. */
    private List<ProcessHandle> liveProcesses() {
        final Set<ProcessHandle> found = new LinkedHashSet<>();
        for (final ProcessHandle root : roots) {
            if (root.isAlive()) {
                root.descendants().forEach(found::add);
                found.add(root);
            }
        }
        found.addAll(members);
        return found.stream().filter(ProcessHandle::isAlive).toList();
    }

    /**
     * Returns the processes that {@link #guard()} has found, descendants first. Resume them in this order: a spinning parent
     * can preempt the thread that resumes them, and would then wait for its stopped child.
     */
    List<ProcessHandle> members() {
        return members;
    }

    /** Terminates the processes, whether running or stopped. */
    @Override
    public void close() {
        ChildProcesses.terminate(liveProcesses());
        CloseHelper.close(reaper);
    }
}
