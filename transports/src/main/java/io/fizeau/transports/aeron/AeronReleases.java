package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;

/** Bridges the differences between the releases of Aeron that {@code --against} may put on the class path. Stateless. */
public final class AeronReleases {

    private AeronReleases() {}

    /** Makes the conductor resolve names itself, so that the driver starts no thread for that. Returns the context. */
    public static MediaDriver.Context withoutAsyncExecutor(final MediaDriver.Context context) {
        try {
            // Until 1.50.
            MediaDriver.Context.class
                    .getMethod("asyncTaskExecutorThreads", int.class)
                    .invoke(context, 0);
            return context;
        } catch (final NoSuchMethodException e) {
            return context.asyncExecutorEnabled(false);
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
