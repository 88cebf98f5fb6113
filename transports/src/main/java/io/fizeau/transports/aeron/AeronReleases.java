package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;
import java.util.concurrent.ThreadFactory;

/** Bridges the differences between the releases of Aeron that {@code --against} may put on the class path. Stateless. */
public final class AeronReleases {

    private AeronReleases() {}

    /**
     * Returns a context whose driver resolves names and allocates buffers on a thread of the factory, or else on its conductor's.
     */
    public static MediaDriver.Context newContext(final ThreadFactory resourceThreads) {
        final MediaDriver.Context context = new MediaDriver.Context();
        // In 1.54, a conductor with a thread of its own has this helper. The other setters are those of 1.50 and 1.51.
        setIfPresent(context, "nativeResourceAgentThreadFactory", ThreadFactory.class, resourceThreads);
        setIfPresent(context, "asyncTaskExecutorThreads", int.class, 0);
        setIfPresent(context, "asyncExecutorEnabled", boolean.class, false);
        return context;
    }

    private static void setIfPresent(
            final MediaDriver.Context context, final String setter, final Class<?> type, final Object value) {
        try {
            MediaDriver.Context.class.getMethod(setter, type).invoke(context, value);
        } catch (final NoSuchMethodException ignored) {
            // This release has no such setting.
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
