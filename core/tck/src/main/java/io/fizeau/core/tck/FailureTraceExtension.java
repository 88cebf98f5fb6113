package io.fizeau.core.tck;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.IncompleteExecutionException;
import org.opentest4j.TestAbortedException;

/**
 * Appends the event trace of both sides to a test failure, and downgrades the failure of a {@link Advisory} test to a
 * warning.
 */
final class FailureTraceExtension implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    /** The message prefix of a test that was aborted with a warning. */
    static final String WARNING_PREFIX = "warning: ";

    /** Separates the failure message from the event trace. */
    static final String TRACE_SEPARATOR = "\nrecent events:\n";

    /** The configuration parameter that turns warnings into failures. */
    private static final String STRICT_PROPERTY = "fizeau.tck.strict";

    @Override
    public void handleTestExecutionException(final ExtensionContext context, final Throwable thrown) throws Throwable {
        throw report(context, thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(final ExtensionContext context, final Throwable thrown)
            throws Throwable {
        throw report(context, thrown);
    }

    private static Throwable report(final ExtensionContext context, final Throwable thrown) {
        if (thrown instanceof IncompleteExecutionException) {
            return thrown;
        }
        final String text = (thrown instanceof AssertionError && thrown.getMessage() != null
                        ? thrown.getMessage()
                        : thrown.toString())
                + TRACE_SEPARATOR
                + ((TransportConformance) context.getRequiredTestInstance())
                        .fixture()
                        .trace();
        final boolean isWarning = context.getRequiredTestMethod().isAnnotationPresent(Advisory.class)
                && !context.getConfigurationParameter(STRICT_PROPERTY)
                        .map(Boolean::valueOf)
                        .orElse(false);
        return isWarning ? new TestAbortedException(WARNING_PREFIX + text, thrown) : new AssertionError(text, thrown);
    }
}
