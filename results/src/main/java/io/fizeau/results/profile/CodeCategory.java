package io.fizeau.results.profile;

import java.util.List;

/** The kind of code in which CPU time is spent. */
public enum CodeCategory {
    /** System calls and other native code that a transport or a library calls. */
    NATIVE("native"),
    /** Fizeau's transports, layers and adapters. */
    TRANSPORT("transport"),
    /** Other Java code, such as Netty or Aeron. */
    LIBRARY("library"),
    /** The load generator, the echo handler and JMH. */
    HARNESS("harness"),
    /** Threads without Java frames: mostly GC and JIT. */
    JVM("GC/JIT");

    private final String label;

    CodeCategory(final String label) {
        this.label = label;
    }

    /** Returns the column heading. */
    public String label() {
        return label;
    }

    /** Returns the category of the time that is spent in the leaf of a stack. */
    public static CodeCategory of(final List<String> stack) {
        final String owner = StackFrames.owner(stack);
        if (stack.stream().noneMatch(StackFrames::isJava)) {
            return JVM;
        }
        if (owner.startsWith("io.fizeau.bench.")
                || owner.startsWith("io.fizeau.studies.")
                || owner.startsWith("org.openjdk.jmh.")) {
            return HARNESS;
        }
        if (!StackFrames.isJava(stack.get(stack.size() - 1))) {
            return NATIVE;
        }
        return owner.startsWith("io.fizeau.") ? TRANSPORT : LIBRARY;
    }
}
