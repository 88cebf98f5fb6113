package io.fizeau.results.profile;

import java.util.List;

/** Interprets the frames of collapsed stacks. A stack lists them from the root to the leaf, and is not empty. Stateless. */
public final class StackFrames {
    private static final String JAVA_SUFFIX = "_[j]";
    private static final List<String> RUNTIME_PACKAGES =
            List.of("java.", "javax.", "jdk.", "sun.", "com.sun.", "org.agrona.", "org.HdrHistogram.");

    private StackFrames() {}

    /**
     * Returns the frame that is charged for a stack's time: the innermost Java method outside the JDK and utility
     * libraries. A method thus includes the system calls that it makes. Without such a method, it is the root.
     */
    public static String owner(final List<String> stack) {
        for (int i = stack.size() - 1; i >= 0; i--) {
            if (isApplication(stack.get(i))) {
                return stack.get(i);
            }
        }
        return stack.get(0);
    }

    /** Returns a stack without the frames of the JDK and JMH that start a thread, unless it has no others. */
    public static List<String> withoutThreadStart(final List<String> stack) {
        for (int i = 0; i < stack.size(); i++) {
            if (isApplication(stack.get(i)) && !stack.get(i).startsWith("org.openjdk.jmh.")) {
                return stack.subList(i, stack.size());
            }
        }
        return stack;
    }

    /** Returns a frame's name without its suffix. */
    public static String fullName(final String frame) {
        return isJava(frame) ? frame.substring(0, frame.length() - JAVA_SUFFIX.length()) : frame;
    }

    /** Returns a frame's name without its package and suffix. */
    public static String shortName(final String frame) {
        final String name = fullName(frame);
        return isJava(frame) ? name.substring(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1) : name;
    }

    static boolean isJava(final String frame) {
        return frame.endsWith(JAVA_SUFFIX);
    }

    private static boolean isApplication(final String frame) {
        return isJava(frame) && RUNTIME_PACKAGES.stream().noneMatch(frame::startsWith);
    }
}
