package io.fizeau.bench.agent;

import java.lang.reflect.Field;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.options.TimeValue;

/** Changes the iterations of a running trial. JMH has no API for this, but each of its versions reads these fields before every iteration. */
public final class IterationFields {
    private IterationFields() {}

    /** Sets the number of iterations. */
    public static void setCount(final IterationParams iterations, final int count) {
        set(iterations, "count", count);
    }

    /** Sets the time of the iterations that have not begun. */
    public static void setTimeNs(final IterationParams iterations, final long timeNs) {
        set(iterations, "timeValue", TimeValue.nanoseconds(timeNs));
    }

    private static void set(final IterationParams iterations, final String name, final Object value) {
        for (Class<?> type = iterations.getClass(); type != null; type = type.getSuperclass()) {
            try {
                final Field field = type.getDeclaredField(name);
                field.setAccessible(true);
                field.set(iterations, value);
                return;
            } catch (final ReflectiveOperationException ignored) {
                // The field is in one of the classes that pad it. If it cannot be set, the iterations run as planned.
            }
        }
    }
}
