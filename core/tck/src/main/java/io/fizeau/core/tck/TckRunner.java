package io.fizeau.core.tck;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fizeau.core.registry.Transports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.IncompleteExecutionException;

/**
 * Runs the TCK on the calling thread without a build tool, as {@code fizeau check SPEC} does. Requires
 * {@code junit-platform-launcher} and {@code junit-jupiter} on the class path.
 */
public final class TckRunner {
    /** The test name of a result that applies to the whole run, such as an unavailable transport. */
    static final String WHOLE_TCK = "the whole TCK";

    private TckRunner() {}

    /**
     * Runs all tests, which takes several seconds.
     *
     * @param loader the class loader that provides the transport. The jars of a {@link java.net.URLClassLoader} are
     *     also passed to the remote JVM.
     * @param onResult receives each result as its test completes.
     * @throws io.fizeau.core.error.TransportException if the spec cannot be resolved.
     */
    public static TckReport run(final String spec, final ClassLoader loader, final Consumer<TckTestResult> onResult) {
        return run(spec, loader, "", onResult);
    }

    /**
     * Runs the tests whose names contain a substring.
     *
     * @param loader the class loader that provides the transport.
     * @param nameFilter the substring, matched case-insensitively; empty for all tests.
     * @param onResult receives each result as its test completes.
     * @return the report, which is empty if no test matches.
     * @throws io.fizeau.core.error.TransportException if the spec cannot be resolved.
     */
    public static TckReport run(
            final String spec,
            final ClassLoader loader,
            final String nameFilter,
            final Consumer<TckTestResult> onResult) {
        final String lowerCaseFilter = nameFilter.toLowerCase(Locale.ROOT);
        final PostDiscoveryFilter filter =
                methodFilter(test -> test.toLowerCase(Locale.ROOT).contains(lowerCaseFilter));
        final Thread current = Thread.currentThread();
        final ClassLoader previous = current.getContextClassLoader();
        current.setContextClassLoader(loader);
        try {
            return run(spec, Transports.load(loader), filter, TransportConformance.DEFAULT_TIMEOUT, onResult);
        } finally {
            current.setContextClassLoader(previous);
        }
    }

    /**
     * Runs one test or all tests with a custom registry and timeout.
     *
     * @param transports the registry for this JVM. The remote JVM discovers the transport on the class path.
     * @param test the name of a test method; empty for all tests.
     * @param timeout the default timeout of each wait.
     * @param onResult receives each result as its test completes.
     * @throws io.fizeau.core.error.TransportException if the spec cannot be resolved.
     */
    public static TckReport run(
            final String spec,
            final Transports transports,
            final String test,
            final Duration timeout,
            final Consumer<TckTestResult> onResult) {
        return run(spec, transports, methodFilter(name -> test.isEmpty() || name.equals(test)), timeout, onResult);
    }

    private static TckReport run(
            final String spec,
            final Transports transports,
            final PostDiscoveryFilter filter,
            final Duration timeout,
            final Consumer<TckTestResult> onResult) {
        transports.resolve(spec);
        final LauncherConfig config = LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false)
                .addTestEngines(new JupiterTestEngine())
                .build();
        final LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(SpecConformance.class))
                .filters(filter)
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .build();
        final ResultCollector collector = new ResultCollector(onResult);
        try (LauncherSession session = LauncherFactory.openSession(config)) {
            session.getStore()
                    .put(
                            Namespace.create(TckTarget.STORE_NAMESPACE),
                            TckTarget.class,
                            new TckTarget(transports, spec, timeout));
            session.getLauncher().execute(request, collector);
        }
        return new TckReport(spec, collector.results);
    }

    private static PostDiscoveryFilter methodFilter(final Predicate<String> isSelected) {
        return descriptor -> FilterResult.includedIf(descriptor
                .getSource()
                .map(source -> source instanceof MethodSource method && isSelected.test(method.getMethodName()))
                .orElse(false));
    }

    private static final class ResultCollector implements TestExecutionListener {
        private final Consumer<TckTestResult> onResult;
        private final List<TckTestResult> results = Collections.synchronizedList(new ArrayList<>());
        private final Map<String, Long> startedNs = new ConcurrentHashMap<>();

        ResultCollector(final Consumer<TckTestResult> onResult) {
            this.onResult = onResult;
        }

        @Override
        public void executionStarted(final TestIdentifier identifier) {
            startedNs.put(identifier.getUniqueId(), System.nanoTime());
        }

        @Override
        public void executionSkipped(final TestIdentifier identifier, final String reason) {
            add(identifier, TckTestStatus.SKIPPED, reason);
        }

        @Override
        public void executionFinished(final TestIdentifier identifier, final TestExecutionResult result) {
            final String text = result.getThrowable().map(ResultCollector::text).orElse("");
            final boolean isWarning = text.startsWith(FailureTraceExtension.WARNING_PREFIX);
            final String reason = isWarning ? text.substring(FailureTraceExtension.WARNING_PREFIX.length()) : text;
            switch (result.getStatus()) {
                case SUCCESSFUL -> {
                    if (identifier.isTest()) {
                        add(identifier, TckTestStatus.PASSED, "");
                    }
                }
                case ABORTED -> add(identifier, isWarning ? TckTestStatus.WARNING : TckTestStatus.SKIPPED, reason);
                case FAILED -> add(identifier, TckTestStatus.FAILED, reason);
            }
        }

        private void add(final TestIdentifier identifier, final TckTestStatus result, final String text) {
            final int traceIndex = text.indexOf(FailureTraceExtension.TRACE_SEPARATOR);
            final Long startNs = startedNs.get(identifier.getUniqueId());
            final String test = identifier
                    .getSource()
                    .map(source -> source instanceof MethodSource method ? method.getMethodName() : WHOLE_TCK)
                    .orElse(WHOLE_TCK);
            final boolean isParameterized =
                    identifier.isTest() && !identifier.getDisplayName().endsWith("()");
            final TckTestResult testResult = new TckTestResult(
                    test,
                    isParameterized ? identifier.getDisplayName() : "",
                    result,
                    oneLine(traceIndex < 0 ? text : text.substring(0, traceIndex)),
                    traceIndex < 0 ? "" : text.substring(traceIndex + FailureTraceExtension.TRACE_SEPARATOR.length()),
                    Duration.ofNanos(startNs == null ? 0 : System.nanoTime() - startNs));
            results.add(testResult);
            onResult.accept(testResult);
        }

        private static String oneLine(final String text) {
            return text.replaceAll("\\s*\\R\\s*", " ").replaceFirst("^Assumption failed: ", "");
        }

        private static String text(final Throwable thrown) {
            final String message = thrown.getMessage();
            final String text =
                    message == null || message.isBlank() ? thrown.getClass().getName() : message;
            final String prefix = thrown instanceof AssertionError || message == null ? "" : typePrefix(thrown);
            return prefix + text;
        }

        private static String typePrefix(final Throwable thrown) {
            return thrown instanceof IncompleteExecutionException
                    ? ""
                    : thrown.getClass().getSimpleName() + ": ";
        }
    }
}
