package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;

/** Bridges the differences between the releases of Aeron that {@code --against} may put on the class path. Stateless. */
public final class AeronReleases {

    private AeronReleases() {}

    /** Makes the conductor resolve names itself, so that the driver starts no thread for that. Returns the context. */
    public static MediaDriver.Context withoutAsyncExecutor(final MediaDriver.Context context) {
        // The setter of 1.50, and that of 1.51. In 1.54, the threading mode decides.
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
