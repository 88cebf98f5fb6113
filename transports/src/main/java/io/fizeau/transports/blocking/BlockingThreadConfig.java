package io.fizeau.transports.blocking;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingChoice;

/**
 * The threading configuration of a blocking-socket node.
 *
 * @param kind the kind of internal threads.
 * @param threadingChoice the requested threading mode.
 * @param idleMode how an internal thread idles while a handler returns RETRY.
 */
public record BlockingThreadConfig(ThreadKind kind, ThreadingChoice threadingChoice, IdleMode idleMode) {
    /** Reads {@link ThreadKind#THREADS} and the common threading options. */
    public static BlockingThreadConfig of(final Settings settings) {
        return new BlockingThreadConfig(
                settings.get(ThreadKind.THREADS),
                settings.get(CommonOptions.THREADING),
                settings.get(CommonOptions.IDLE));
    }
}
