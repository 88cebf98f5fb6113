package io.fizeau.core.registry;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The class loader of one plug-in: a transport or layer with its libraries. What the plug-in brings comes first, so it can have other versions
 * of libraries than Fizeau. Only the interface is shared: the packages {@code io.fizeau.core} and {@code org.agrona}. What the plug-in does not
 * bring is taken from Fizeau. Thread-safe.
 *
 * <p>A process finds its plug-ins by the property {@value #PROPERTY}, which whoever starts a process hands on by {@link #jvmArguments()}. Each is
 * loaded once and stays for the life of the process.
 */
public final class PluginLoader extends URLClassLoader {
    /** The property with the class paths of all plug-ins; two path separators stand between plug-ins. */
    public static final String PROPERTY = "fizeau.plugins";

    private static final String BETWEEN = File.pathSeparator + File.pathSeparator;
    private static final String SERVICES = "META-INF/services/";
    private static final Map<String, PluginLoader> LOADED = new ConcurrentHashMap<>();

    static {
        registerAsParallelCapable();
    }

    private final List<Path> classPath;

    private PluginLoader(final List<Path> classPath) {
        super(
                "plugin",
                classPath.stream().map(PluginLoader::url).toArray(URL[]::new),
                PluginLoader.class.getClassLoader());
        this.classPath = classPath;
    }

    /**
     * The plug-ins of a value of the property.
     *
     * @param plugins the value; empty for none.
     * @return a loader for each, the same one for the same class path.
     */
    static List<PluginLoader> of(final String plugins) {
        return classPaths(plugins).stream()
                .map(classPath -> LOADED.computeIfAbsent(text(List.of(classPath)), key -> new PluginLoader(classPath)))
                .toList();
    }

    /** {@return the class path of each plug-in, out of a value of the property} */
    public static List<List<Path>> classPaths(final String plugins) {
        return Stream.of(plugins.split(Pattern.quote(BETWEEN)))
                .filter(text -> !text.isEmpty())
                .map(text -> Stream.of(text.split(Pattern.quote(File.pathSeparator)))
                        .map(Path::of)
                        .toList())
                .toList();
    }

    /**
     * Writes a value of the property.
     *
     * @param classPaths the class path of each plug-in: jars and folders of classes, none of them empty.
     */
    public static String text(final List<List<Path>> classPaths) {
        return classPaths.stream()
                .map(each -> each.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)))
                .collect(Collectors.joining(BETWEEN));
    }

    /**
     * The value of the property in this process.
     *
     * @return empty if there are no plug-ins.
     */
    public static String installed() {
        return System.getProperty(PROPERTY, "");
    }

    /**
     * What hands the plug-ins of this process on to a child.
     *
     * @return arguments of a JVM, none if there are no plug-ins.
     */
    public static List<String> jvmArguments() {
        return jvmArguments(installed());
    }

    /**
     * What gives plug-ins to a JVM.
     *
     * @param plugins a value of the property; empty for none.
     */
    public static List<String> jvmArguments(final String plugins) {
        return plugins.isEmpty() ? List.of() : List.of("-D" + PROPERTY + '=' + plugins);
    }

    /** Returns whether a transport or layer comes from a plug-in. */
    public static boolean isPlugin(final Object provider) {
        return provider.getClass().getClassLoader() instanceof PluginLoader;
    }

    /** Jars and folders of classes, in the order of the class path. */
    public List<Path> classPath() {
        return classPath;
    }

    /** The providers that the plug-in itself brings: its loader sees those of Fizeau, too. */
    <T> Stream<T> providers(final Class<T> service) {
        return ServiceLoader.load(service, this).stream()
                .filter(provider -> provider.type().getClassLoader() == this)
                .map(provider -> call(provider));
    }

    /**
     * Opens a node of a transport or layer. If a plug-in brings it, its loader is the context class loader of the threads of the node, and of the
     * calling thread while it opens, listens or connects: libraries look for their parts there.
     *
     * @param provider the transport or layer.
     * @param context is handed on.
     * @param opening opens the node.
     */
    static Node open(final Object provider, final NodeContext context, final Function<NodeContext, Node> opening) {
        if (!(provider.getClass().getClassLoader() instanceof PluginLoader loader)) {
            return opening.apply(context);
        }
        final NodeContext inside = new NodeContext(
                context.name(),
                task -> {
                    final Thread thread = context.threads().newThread(task);
                    thread.setContextClassLoader(loader);
                    return thread;
                },
                context.errors(),
                context.spec());
        return new PluginNode(loader, loader.call(() -> opening.apply(inside)));
    }

    private <T> T call(final Supplier<T> work) {
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            return work.get();
        } catch (final NoClassDefFoundError e) {
            throw TransportException.badRequest(
                    "the plug-in " + classPath.get(0) + " needs the class "
                            + String.valueOf(e.getMessage()).replace('/', '.')
                            + ", which is not there: give --plugin a folder with the jar and its libraries, or its Maven project",
                    e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean isToResolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null) {
                type = name.startsWith("io.fizeau.core.") || name.startsWith("org.agrona.")
                        ? getParent().loadClass(name)
                        : find(name);
            }
            if (isToResolve) {
                resolveClass(type);
            }
            return type;
        }
    }

    private Class<?> find(final String name) throws ClassNotFoundException {
        try {
            return getPlatformClassLoader().loadClass(name);
        } catch (final ClassNotFoundException notOfJava) {
            try {
                return findClass(name);
            } catch (final ClassNotFoundException notOfThePlugin) {
                return getParent().loadClass(name);
            }
        }
    }

    @Override
    public URL getResource(final String name) {
        final URL own = findResource(name);
        return own == null ? super.getResource(name) : own;
    }

    @Override
    public Enumeration<URL> getResources(final String name) throws IOException {
        final List<URL> all = new ArrayList<>(Collections.list(findResources(name)));
        // Where the plug-in has its own version of a service's interface, Fizeau's providers implement another one.
        if (!name.startsWith(SERVICES)
                || findResource(name.substring(SERVICES.length()).replace('.', '/') + ".class") == null) {
            all.addAll(Collections.list(getParent().getResources(name)));
        }
        return Collections.enumeration(all);
    }

    private static URL url(final Path path) {
        try {
            return path.toUri().toURL();
        } catch (final MalformedURLException e) {
            throw TransportException.badRequest(path + " has no form as a URL: " + e.getMessage());
        }
    }

    /** A plug-in's node. Only what may load classes goes a longer way. */
    private record PluginNode(PluginLoader loader, Node node) implements Node {
        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            return loader.call(() -> node.listen(address, handler));
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            return loader.call(() -> node.connect(address, handler));
        }

        @Override
        public int poll(final int limit) {
            return node.poll(limit);
        }

        @Override
        public void close() {
            node.close();
        }
    }
}
