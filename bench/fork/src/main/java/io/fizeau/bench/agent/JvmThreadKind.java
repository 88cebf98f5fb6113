package io.fizeau.bench.agent;

import java.util.List;

/**
 * The kinds of HotSpot's own threads, which only their names reveal. Linux keeps 15 characters of a name. Up to JDK 25, those are
 * the first ones: {@code C2 CompilerThre}. From JDK 26 on, they are the first seven, two dots and the last six:
 * {@code C2 Comp..hread0} (JDK-8368124).
 */
public enum JvmThreadKind {
    /** The compiler of the lower tiers. */
    QUICK_COMPILER("C1 CompilerThread"),
    /** C2, or Graal in its place. */
    OPTIMIZING_COMPILER("C2 CompilerThread", "JVMCI CompilerThread", "JVMCI-native CompilerThread"),
    /** The threads that work in pauses, or maintain the JVM. */
    MAINTENANCE("Sweeper thread", "GC Thread#", "VM Thread", "VM Periodic"),
    /** The threads of a garbage collector that work beside the application. */
    CONCURRENT_COLLECTOR("G1 Conc", "G1 Refine", "G1 Main", "ZWorker", "ZDriver", "XWorker", "XDriver", "Shenandoah"),
    /** Any other thread. */
    OTHER;

    private static final int KERNEL_CHARS = 15;
    private static final int CHARS_BEFORE_DOTS = 7;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> prefixes;

    JvmThreadKind(final String... prefixes) {
        this.prefixes = List.of(prefixes);
    }

    /** Returns the kind of a thread by its Java name, or by its name in {@code /proc}. */
    static JvmThreadKind of(final String name) {
        final int keptChars = name.startsWith("..", CHARS_BEFORE_DOTS) ? CHARS_BEFORE_DOTS : KERNEL_CHARS;
        for (final JvmThreadKind kind : values()) {
            for (final String prefix : kind.prefixes) {
                if (name.regionMatches(0, prefix, 0, Math.min(keptChars, prefix.length()))) {
                    return kind;
                }
            }
        }
        return OTHER;
    }

    boolean isCompiler() {
        return this == QUICK_COMPILER || this == OPTIMIZING_COMPILER;
    }
}
