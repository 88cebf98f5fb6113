package io.fizeau.core.registry;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.simple.SimpleTransportAdapter;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A child-first class loader for one plug-in. A plug-in is a transport or layer with its libraries, whose versions may
 * differ from the versions that Fizeau uses. The SPI packages {@code io.fizeau.core} and {@code org.agrona} always come
 * from the parent, as do classes that the plug-in lacks. Thread-safe.
 *
 * <p>The system property {@value #PROPERTY} lists the plug-ins of a process, and {@link #jvmArguments()} passes it to
 * child processes. Each plug-in is loaded once and is never unloaded.
 */
public final class PluginLoader extends URLClassLoader {
    /** The system property that lists the class paths of all plug-ins, delimited by a doubled path separator. */
    public static final String PROPERTY = "fizeau.plugins";

    private static final String PLUGIN_SEPARATOR = File.pathSeparator + File.pathSeparator;
    private static final String SPI_PREFIX = "io.fizeau.core.";
    private static final String SERVICES_PREFIX = "META-INF/services/";
    private static final Map<String, PluginLoader> LOADERS = new ConcurrentHashMap<>();

    static {
        registerAsParallelCapable();
    }

    private final List<Path> classPath;

    private PluginLoader(final List<Path> classPath) {
        super(
                "plugin",
                classPath.stream().map(PluginLoader::toUrl).toArray(URL[]::new),
                PluginLoader.class.getClassLoader());
        this.classPath = classPath;
    }

    /**
     * Returns a loader for each plug-in. Loaders are cached by class path.
     *
     * @param plugins a value of {@link #PROPERTY}; empty for none.
     */
    static List<PluginLoader> of(final String plugins) {
        return classPaths(plugins).stream()
                .map(classPath -> LOADERS.computeIfAbsent(
                        toPropertyValue(List.of(classPath)), key -> new PluginLoader(classPath)))
                .toList();
    }

    /** Parses a value of {@link #PROPERTY} into the class path of each plug-in. */
    public static List<List<Path>> classPaths(final String plugins) {
        return Stream.of(plugins.split(Pattern.quote(PLUGIN_SEPARATOR)))
                .filter(text -> !text.isEmpty())
                .map(text -> Stream.of(text.split(Pattern.quote(File.pathSeparator)))
                        .map(Path::of)
                        .toList())
                .toList();
    }

    /**
     * Formats a value of {@link #PROPERTY}.
     *
     * @param classPaths the non-empty class path of each plug-in, as jars and class directories.
     */
    public static String toPropertyValue(final List<List<Path>> classPaths) {
        return classPaths.stream()
                .map(classPath ->
                        classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)))
                .collect(Collectors.joining(PLUGIN_SEPARATOR));
    }

    /** Returns the value of {@link #PROPERTY} in this process, which is empty if there are no plug-ins. */
    public static String currentPropertyValue() {
        return System.getProperty(PROPERTY, "");
    }

    /** Returns the JVM arguments that pass this process's plug-ins to a child process, if there are any. */
    public static List<String> jvmArguments() {
        return jvmArguments(currentPropertyValue());
    }

    /**
     * Returns the JVM arguments that install the given plug-ins.
     *
     * @param plugins a value of {@link #PROPERTY}; empty for none.
     */
    public static List<String> jvmArguments(final String plugins) {
        return plugins.isEmpty() ? List.of() : List.of("-D" + PROPERTY + '=' + plugins);
    }

    /** Returns whether a transport or layer comes from a plug-in. */
    public static boolean isPlugin(final Object provider) {
        return SimpleTransportAdapter.providerClass(provider).getClassLoader() instanceof PluginLoader;
    }

    /** Returns whether a transport or layer comes from a plug-in that has more than one jar or class directory. */
    public static boolean hasLibraries(final Object provider) {
        return SimpleTransportAdapter.providerClass(provider).getClassLoader() instanceof PluginLoader loader
                && loader.classPath.size() > 1;
    }

    /** Returns the plug-in's jars and class directories in class path order. */
    public List<Path> classPath() {
        return classPath;
    }

    /**
     * Returns the plug-in's own providers, excluding the built-in ones that are visible through the parent.
     *
     * @throws TransportException if a provider was compiled against another version of the SPI.
     */
    <T> List<T> providers(final Class<T> service) {
        return callWithContextClassLoader(() -> ServiceLoader.load(service, this).stream()
                .filter(provider -> provider.type().getClassLoader() == this)
                .map(provider -> {
                    requireCurrentSpi(provider.type());
                    return provider.get();
                })
                .toList());
    }

    /**
     * Checks eagerly that a provider matches the current SPI. The JVM links lazily, and would report a renamed type or
     * method only on first use.
     */
    private void requireCurrentSpi(final Class<?> provider) {
        try {
            for (final Method method : provider.getMethods()) {
                if (Modifier.isAbstract(method.getModifiers())
                        && method.getDeclaringClass().getName().startsWith(SPI_PREFIX)) {
                    throw spiMismatch(provider.getName() + " does not implement " + method.getName(), null);
                }
            }
        } catch (final NoClassDefFoundError e) {
            // A missing class outside the SPI may be optional. If it is required, its first use reports the error.
            throwIfSpiMismatch(e);
        }
    }

    /** Throws a {@link TransportException} if an error or its cause is a failure to link against the SPI. */
    private void throwIfSpiMismatch(final Error error) {
        final Throwable cause = error.getCause() instanceof LinkageError ? error.getCause() : error;
        final String message = String.valueOf(cause.getMessage()).replace('/', '.');
        if (cause instanceof NoClassDefFoundError && message.startsWith(SPI_PREFIX)) {
            throw spiMismatch("this version has no " + message, error);
        }
        if (cause instanceof IncompatibleClassChangeError && message.contains(SPI_PREFIX)) {
            throw spiMismatch(cause.getClass().getSimpleName() + ": " + message, error);
        }
    }

    private TransportException spiMismatch(final String detail, final @Nullable Throwable cause) {
        return TransportException.badRequest(
                "the plug-in " + classPath.get(0) + " was compiled against another version of the SPI (" + detail
                        + "): rebuild it against this version of Fizeau",
                cause);
    }

    /**
     * Opens the node of a transport or layer. For a plug-in, the plug-in's class loader becomes the context class
     * loader of the node's threads, and of the calling thread during open, listen and connect. Libraries use the
     * context class loader to load their components.
     *
     * @param provider the transport or layer.
     * @param opener creates the node from the context.
     */
    static Node open(final Object provider, final NodeContext context, final Function<NodeContext, Node> opener) {
        if (!(SimpleTransportAdapter.providerClass(provider).getClassLoader() instanceof PluginLoader loader)) {
            return opener.apply(context);
        }
        final NodeContext pluginContext = new NodeContext(
                context.name(),
                task -> {
                    final Thread thread = context.threads().newThread(task);
                    thread.setContextClassLoader(loader);
                    return thread;
                },
                context.errors());
        return new PluginNode(loader, loader.callWithContextClassLoader(() -> opener.apply(pluginContext)));
    }

    private <T> T callWithContextClassLoader(final Supplier<T> action) {
        final Thread thread = Thread.currentThread();
        final ClassLoader previousLoader = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            return action.get();
        } catch (final IncompatibleClassChangeError | ServiceConfigurationError e) {
            throwIfSpiMismatch(e);
            throw e;
        } catch (final NoClassDefFoundError e) {
            throwIfSpiMismatch(e);
            throw TransportException.badRequest(
                    "the plug-in " + classPath.get(0) + " needs the class "
                            + String.valueOf(e.getMessage()).replace('/', '.')
                            + ", which was not found: set --plugin to a directory that contains the jar and its dependencies, or to its Maven project",
                    e);
        } finally {
            thread.setContextClassLoader(previousLoader);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null) {
                type = name.startsWith(SPI_PREFIX) || name.startsWith("org.agrona.")
                        ? getParent().loadClass(name)
                        : findChildFirst(name);
            }
            if (resolve) {
                resolveClass(type);
            }
            return type;
        }
    }

    private Class<?> findChildFirst(final String name) throws ClassNotFoundException {
        try {
            return getPlatformClassLoader().loadClass(name);
        } catch (final ClassNotFoundException notInPlatform) {
            try {
                return findClass(name);
            } catch (final ClassNotFoundException notInPlugin) {
                return getParent().loadClass(name);
            }
        }
    }

    @Override
    public URL getResource(final String name) {
        final URL pluginResource = findResource(name);
        return pluginResource == null ? super.getResource(name) : pluginResource;
    }

    @Override
    public Enumeration<URL> getResources(final String name) throws IOException {
        final List<URL> resources = new ArrayList<>(Collections.list(findResources(name)));
        // If the plug-in has its own copy of a service interface, the parent's providers are incompatible with it.
        if (!name.startsWith(SERVICES_PREFIX)
                || findResource(name.substring(SERVICES_PREFIX.length()).replace('.', '/') + ".class") == null) {
            resources.addAll(Collections.list(getParent().getResources(name)));
        }
        return Collections.enumeration(resources);
    }

    private static URL toUrl(final Path path) {
        try {
            return path.toUri().toURL();
        } catch (final MalformedURLException e) {
            throw TransportException.badRequest(path + " cannot be converted to a URL: " + e.getMessage());
        }
    }

    /** A plug-in's node. Only calls that may load classes switch the context class loader. */
    private record PluginNode(PluginLoader loader, Node node) implements Node {
        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            return loader.callWithContextClassLoader(() -> node.listen(address, handler));
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return loader.callWithContextClassLoader(() -> node.connect(address, handler));
        }

        @Override
        public GroupSender openGroup(final Address listenerAddress) {
            return loader.callWithContextClassLoader(() -> node.openGroup(listenerAddress));
        }

        @Override
        public GroupReceiver joinGroup(final Address listenerAddress, final long groupId, final GroupHandler handler) {
            return loader.callWithContextClassLoader(() -> node.joinGroup(listenerAddress, groupId, handler));
        }

        @Override
        public int poll(final int limit) {
            return node.poll(limit);
        }

        @Override
        public void wakeUp() {
            node.wakeUp();
        }

        @Override
        public void close() {
            node.close();
        }
    }
}
