package io.fizeau.bench.common.profile;

import java.util.List;

/**
 * One sample of one thread.
 *
 * @param threadId the Java thread's ID, or another number for a thread of the JVM.
 * @param timeNs the time, on the clock of the reader's choice.
 * @param frames the frames from the root to the leaf, as {@link FrameNames} writes them.
 * @param isNativeCall whether JFR found the thread in a native method, which it samples at a lower rate.
 */
record StackSample(long threadId, long timeNs, List<String> frames, boolean isNativeCall) {}
