package io.fizeau.bench.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent that gives all classes of a sliced fork the {@link SliceClock}, also those of the JDK. If a fork cannot run with it,
 * only sliced forks fail, and the run continues without slices. Stateless.
 */
public final class ClockAgent implements ClassFileTransformer {
    private static final String OWN_PACKAGE = ClockAgent.class.getPackageName().replace('.', '/') + '/';

    private ClockAgent() {}

    /** Redirects the classes that are loaded already, and all later ones. Called by the JVM. */
    public static void premain(final @Nullable String arguments, final Instrumentation instrumentation)
            throws IOException, UnmodifiableClassException {
        instrumentation.redefineModule(
                Object.class.getModule(),
                Set.of(),
                Map.of(SliceClock.INTERNAL_PACKAGE, Set.of(SliceClock.class.getModule())),
                Map.of(),
                Set.of(),
                Map.of());
        // This loads what the transformer needs, which it could not do while one of those classes is being loaded.
        readsClock(System.class);
        instrumentation.addTransformer(new ClockAgent(), true);
        final List<Class<?>> readers = new ArrayList<>();
        for (final Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (instrumentation.isModifiableClass(type) && readsClock(type)) {
                readers.add(type);
            }
        }
        instrumentation.retransformClasses(readers.toArray(new Class<?>[0]));
    }

    private static boolean readsClock(final Class<?> type) throws IOException {
        final String name = type.getName().replace('.', '/');
        try (InputStream in = type.getResourceAsStream('/' + name + ".class")) {
            return in != null && ClockCalls.redirect(in.readAllBytes()) != null && !needsRealClock(name);
        }
    }

    /** Fizeau and JMH's generated loops measure with it. An idle worker of the pool reads the wall clock only to end itself. */
    private static boolean needsRealClock(final String className) {
        return className.startsWith(OWN_PACKAGE)
                || className.endsWith("_jmhTest")
                || className.equals("java/util/concurrent/ForkJoinPool");
    }

    @Override
    public byte @Nullable [] transform(
            final @Nullable ClassLoader loader,
            final @Nullable String className,
            final @Nullable Class<?> redefinedClass,
            final @Nullable ProtectionDomain domain,
            final byte[] classFile) {
        return className != null && needsRealClock(className) ? null : ClockCalls.redirect(classFile);
    }
}
