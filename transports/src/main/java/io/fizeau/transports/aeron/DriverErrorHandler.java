package io.fizeau.transports.aeron;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.StorageSpaceException;
import io.fizeau.core.error.TransportException;
import java.nio.file.Path;
import org.agrona.ErrorHandler;

/**
 * The error handler of Aeron's agents. It suppresses warnings and translates errors that the user can fix.
 *
 * @param delegate the delegate.
 * @param directory the driver's directory.
 * @param config the driver's configuration.
 */
record DriverErrorHandler(ErrorHandler delegate, Path directory, DriverConfig config) implements ErrorHandler {
    @Override
    public void onError(final Throwable error) {
        if (error instanceof StorageSpaceException) {
            delegate.onError(insufficientSpace(error));
        } else if (!(error instanceof AeronException aeronException)
                || aeronException.category() != AeronException.Category.WARN) {
            delegate.onError(error);
        }
    }

    /** Returns the exception for a log buffer that does not fit its file system. */
    TransportException insufficientSpace(final Throwable cause) {
        return LogBufferSpace.insufficientSpace(
                directory,
                LogBufferSpace.logBufferBytes(config.termBytes()),
                "termLength=" + config.termBytes(),
                cause);
    }
}
