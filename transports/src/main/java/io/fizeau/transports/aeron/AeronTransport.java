package io.fizeau.transports.aeron;

import io.aeron.driver.ThreadingMode;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Sends;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.aeron.AeronNode.NodeConfig;
import io.fizeau.transports.loop.BaseTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.agrona.UnsafeApi;
import org.jspecify.annotations.Nullable;

/** What Aeron's transports have in common: their options, and what follows from them. */
abstract class AeronTransport extends BaseTransport {
    static final Option<String> DIR = Option.text(
            "dir", "", "directory of a media driver that is running: it is used, and no driver is embedded");
    static final Option<DriverThreads> THREADING = Option.choice(
            "threading", DriverThreads.class, DriverThreads.AUTO, "on whose threads the embedded media driver runs");
    static final Option<DriverIdle> DRIVER_IDLE = Option.choice(
            "driverIdle", DriverIdle.class, DriverIdle.AUTO, "how the embedded media driver's threads wait");
    static final Option<Integer> TERM = Option.bytes(
            "term",
            1 << 20,
            1 << 16,
            1 << 30,
            "length of a term: a connection's log has three each way, a message is at most an eighth of one");
    static final Option<Duration> LIVENESS = Option.duration(
            "liveness",
            Duration.ofSeconds(5),
            Duration.ofSeconds(1),
            Duration.ofSeconds(60),
            "until when a peer's death is noticed; a pause of either end must stay well below");
    static final Option<Duration> CONNECT_TIMEOUT = Option.duration(
            "connectTimeout",
            Duration.ofSeconds(3),
            Duration.ofMillis(100),
            Duration.ofSeconds(60),
            "until when a connection must be open");

    private static final String OPENED_PACKAGE = "jdk.internal.misc";

    private final Medium medium;

    AeronTransport(final String name, final String description, final Medium medium, final Option<?>... options) {
        super(name, description, List.of(options));
        this.medium = medium;
    }

    /** Returns the settings with all automatic and derived values filled in. */
    abstract Settings resolve(Settings settings);

    /** Returns the node configuration for settings from {@link #resolve}. */
    abstract NodeConfig config(Settings settings);

    /** Resolves the driver's threading mode and idle strategy. An external driver has its own. */
    static Settings resolveDriver(final Settings settings, final ThreadingMode defaultThreading) {
        if (externalDirectory(settings) != null) {
            return settings;
        }
        final ThreadingMode threading = threading(settings, defaultThreading);
        return settings.with(THREADING, text(threading))
                .with(DRIVER_IDLE, text(idle(settings.get(DRIVER_IDLE), threading)));
    }

    static String text(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static NodeConfig nodeConfig(
            final Settings settings,
            final ThreadingMode defaultThreading,
            final int mtuBytes,
            final int windowBytes,
            final int socketBufferBytes,
            final String congestionControl) {
        final ThreadingMode threading = threading(settings, defaultThreading);
        final DriverConfig driver = new DriverConfig(
                threading,
                idle(settings.get(DRIVER_IDLE), threading),
                mtuBytes,
                settings.get(TERM),
                windowBytes,
                socketBufferBytes,
                settings.get(LIVENESS).toNanos(),
                congestionControl,
                settings.get(ChannelParameters.OPTION));
        return new NodeConfig(
                driver,
                externalDirectory(settings),
                drivingOf(settings),
                settings.get(CommonOptions.SENDS),
                settings.get(CONNECT_TIMEOUT).toNanos());
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final NodeConfig config = config(resolve(settings));
        final Guarantees all = reliable(
                config.driver().maxMessageBytes(),
                config.driver().livenessNs(),
                Guarantee.DUPLEX,
                Guarantee.CROSSES_PROCESSES);
        return config.pushesSends() ? all : all.with(Guarantee.CONCURRENT_SEND);
    }

    @Override
    public final EffectiveSettings effectiveSettings(final Settings settings) {
        final Settings resolved = resolve(settings);
        final NodeConfig config = config(resolved);
        final boolean batches = sendsDatagrams() && config.sends() == Sends.GATHERED;
        return new EffectiveSettings(
                resolved,
                batches ? config.driver().mtuBytes() : 0,
                config.externalDirectory() == null
                        ? text(config.driver().threading())
                        : EffectiveSettings.EXTERNAL_DRIVER);
    }

    @Override
    public final Node open(final Settings settings, final NodeContext context) {
        return driven(AeronNode.open(medium, config(resolve(settings)), context), settings, context);
    }

    @Override
    public final Availability availability(final Settings settings) {
        if (!Object.class.getModule().isOpen(OPENED_PACKAGE, UnsafeApi.class.getModule())) {
            return Availability.no(
                    "Agrona needs the JVM option --add-opens java.base/" + OPENED_PACKAGE + "=ALL-UNNAMED");
        }
        final Path external = externalDirectory(settings);
        if (external == null) {
            return DriverDirectories.availability();
        }
        return Files.isDirectory(external)
                ? Availability.yes()
                : Availability.no(
                        "option dir=" + external + ": there is no such directory, so no media driver runs there");
    }

    private static ThreadingMode threading(final Settings settings, final ThreadingMode defaultThreading) {
        final DriverThreads choice = settings.get(THREADING);
        return choice == DriverThreads.AUTO ? defaultThreading : ThreadingMode.valueOf(choice.name());
    }

    private static Idle idle(final DriverIdle choice, final ThreadingMode threading) {
        if (choice == DriverIdle.AUTO) {
            return threading == ThreadingMode.DEDICATED ? Idle.SPIN : Idle.BACKOFF;
        }
        return Idle.valueOf(choice.name());
    }

    private static @Nullable Path externalDirectory(final Settings settings) {
        final String directory = settings.get(DIR);
        return directory.isEmpty() ? null : Path.of(directory);
    }

    /** How the threads of an embedded media driver wait when there is nothing to do: {@link Idle}, and one more. */
    private enum DriverIdle {
        /** Spinning where sender and receiver have a thread each, else backing off. */
        AUTO,
        /** Each thread burns a core. */
        SPIN,
        /** Each thread gives its core away when another wants it. */
        YIELD,
        /** Each thread spins, then yields, then parks for up to a millisecond. */
        BACKOFF,
        /** Each thread parks for a tenth of a millisecond. */
        SLEEP
    }

    /** On whose threads an embedded media driver runs; the names are Aeron's. */
    private enum DriverThreads {
        /** What fits the transport and the number of processors. */
        AUTO,
        /** None of its own: whoever polls the node invokes it. */
        INVOKER,
        /** One thread for conductor, sender and receiver. */
        SHARED,
        /** One thread for sender and receiver, one for the conductor. */
        SHARED_NETWORK,
        /** A thread each for conductor, sender and receiver. */
        DEDICATED
    }
}
