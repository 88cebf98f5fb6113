package io.fizeau.bench.engine;

import java.util.Optional;

/**
 * The numbers of SIGSTOP and SIGCONT, which POSIX leaves to the system. They are from Linux's signal(7) and Darwin's signal(3).
 *
 * @param stop the number of SIGSTOP.
 * @param resume the number of SIGCONT.
 */
record JobSignals(int stop, int resume) {
    /** Returns the numbers for the values of {@code os.name} and {@code os.arch}; empty if they are unknown. */
    static Optional<JobSignals> of(final String osName, final String architecture) {
        return switch (osName) {
            case "Mac OS X", "FreeBSD" -> Optional.of(new JobSignals(17, 19));
            case "Linux" ->
                architecture.matches("(alpha|hppa|mips|parisc|sparc).*")
                        ? Optional.empty()
                        : Optional.of(new JobSignals(19, 18));
            default -> Optional.empty();
        };
    }
}
