package io.fizeau.bench.common.profile;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Decides whether a sample belongs to the empty polls or to the work. Stateless. */
final class EmptyPollRule {
    private static final Predicate<String> IS_HARNESS =
            Pattern.compile("^io\\.fizeau\\.(bench|studies)\\.").asPredicate();

    /** Frames that only wait, and the log of the polls itself. */
    private static final Pattern IDLING = Pattern.compile(
            "org\\.agrona\\.concurrent\\.\\w+IdleStrategy\\..*|java\\.lang\\.Thread\\.onSpinWait.*|io\\.fizeau\\.core\\.poll\\..*");

    /** The calls with which a load generator works between two polls. */
    private static final Pattern SPI_CALL = Pattern.compile(".*\\.(send|connect|close)_\\[j]");

    /** Delivery, and socket writes: a transport may transmit in a poll that delivers nothing. */
    private static final Pattern WORK = Pattern.compile("io\\.fizeau\\..*\\.onMessage_\\[j]"
            + "|(sun\\.nio\\.ch|.*\\.channel\\.unix)\\.\\w+\\.(write|send)\\w*_\\[j]"
            + "|(__GI_)?(__libc_|__)?(writev?|send|sendto|sendm?msg)"
            + "|(tcp|udp)_sendmsg_\\[k]");

    private EmptyPollRule() {}

    /**
     * Returns whether a sample belongs to the empty polls.
     *
     * @param frames the frames from the root to the leaf.
     * @param wasWaiting whether the thread was in a sequence of empty polls.
     */
    static boolean isEmptyPoll(final List<String> frames, final boolean wasWaiting) {
        return frames.stream().anyMatch(IDLING.asMatchPredicate()) || (wasWaiting && !isWorking(frames));
    }

    private static boolean isWorking(final List<String> frames) {
        String caller = "";
        for (final String frame : frames) {
            if (WORK.matcher(frame).matches()
                    || (IS_HARNESS.test(caller)
                            && !IS_HARNESS.test(frame)
                            && SPI_CALL.matcher(frame).matches())) {
                return true;
            }
            caller = frame;
        }
        return false;
    }
}
