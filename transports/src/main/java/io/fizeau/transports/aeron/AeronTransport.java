package io.fizeau.transports.aeron;

import io.aeron.driver.ThreadingMode;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.loop.BaseTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.agrona.UnsafeApi;
import org.jspecify.annotations.Nullable;

/** The base class of the Aeron transports, with their shared options and derived configuration. */
abstract class AeronTransport extends BaseTransport {
    static final Option<String> DIR =
            Option.text("dir", "", "directory of an external media driver to use instead of an embedded one");
    static final Option<DriverThreadingChoice> DRIVER_THREADING = Option.choice(
            "driverThreading",
            DriverThreadingChoice.class,
            DriverThreadingChoice.AUTO,
            "threading mode of the embedded media driver");
    static final Option<DriverIdleChoice> DRIVER_IDLE = Option.choice(
            "driverIdle",
            DriverIdleChoice.class,
            DriverIdleChoice.AUTO,
            "idle strategy of the embedded media driver's threads");
    static final Option<Integer> TERM_LENGTH = Option.bytes(
                    "termLength",
                    1 << 20,
                    1 << 16,
                    1 << 30,
                    "term length: a connection has three terms per direction, and a message is at most an eighth of a term; unless set"
                            + " explicitly, a run raises it for few connections and for long messages")
            .differingWhenUnset();
    static final Option<Duration> LIVENESS =
            StandardOptions.liveness(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(60));

    private static final String OPENED_PACKAGE = "jdk.internal.misc";

    private final AeronMedium medium;

    AeronTransport(final String name, final String description, final AeronMedium medium, final Option<?>... options) {
        super(name, description, List.of(options));
        this.medium = medium;
    }

    /** Returns the settings with all automatic and derived values filled in. */
    abstract Settings resolve(Settings settings);

    /** Returns the node configuration for settings from {@link #resolve}. */
    abstract AeronNodeConfig config(Settings settings);

    /** Returns the channels of the selected group send, or throws {@link TransportException} if its options conflict. */
    abstract Optional<GroupChannels> groupChannels(Settings settings);

    /** Returns the term length at which a single connection is as fast as with Aeron's default. */
    int preferredTermBytes(final int messageBytes) {
        return defaultTermBytes();
    }

    /** Returns Aeron's default term length. */
    abstract int defaultTermBytes();

    /** Returns the log buffers of both ends of a connection: over UDP, a publication and an image in each direction. */
    final int logsPerConnection() {
        return medium.sharesServerDriver() ? 2 : 4;
    }

    @Override
    public GroupSupport groupSupport(final Settings settings) {
        return groupChannels(settings).isPresent() ? GroupSupport.ANY_NETWORK : GroupSupport.NONE;
    }

    @Override
    public final long mappedBytesPerClient(final Settings settings) {
        final long logBytes = LogBufferSpace.logBufferBytes(resolve(settings).get(TERM_LENGTH));
        final boolean isGroup = groupChannels(settings).isPresent();
        if (medium.sharesServerDriver()) {
            return isGroup ? 0 : logsPerConnection() * logBytes;
        }
        // A group's receiver has only an image.
        return EmbeddedDriver.FIXED_OVERHEAD_BYTES + (isGroup ? 1 : logsPerConnection()) * logBytes;
    }

    /**
     * Resolves the threading mode and idle strategy of an embedded driver. An external driver is configured separately.
     */
    static Settings resolveDriver(final Settings settings, final ThreadingMode defaultThreading) {
        if (externalDirectory(settings) != null) {
            return settings;
        }
        final ThreadingMode threading = resolveThreadingMode(settings, defaultThreading);
        return settings.with(DRIVER_THREADING, toOptionValue(threading))
                .with(DRIVER_IDLE, toOptionValue(resolveIdleMode(settings.get(DRIVER_IDLE), threading)));
    }

    static String toOptionValue(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    final AeronNodeConfig nodeConfig(
            final Settings settings,
            final ThreadingMode defaultThreading,
            final int mtuBytes,
            final int windowBytes,
            final int statusBytes,
            final int receiveBufferBytes,
            final int sendBufferBytes,
            final String congestionControl) {
        final ThreadingMode threading = resolveThreadingMode(settings, defaultThreading);
        final DriverConfig driver = new DriverConfig(
                threading,
                resolveIdleMode(settings.get(DRIVER_IDLE), threading),
                mtuBytes,
                settings.get(TERM_LENGTH),
                windowBytes,
                statusBytes,
                receiveBufferBytes,
                sendBufferBytes,
                settings.get(LIVENESS).toNanos(),
                congestionControl,
                settings.get(ChannelParameters.OPTION));
        return new AeronNodeConfig(
                driver,
                externalDirectory(settings),
                threadingModeOf(settings),
                settings.get(CommonOptions.SENDS),
                settings.get(StandardOptions.CONNECT_TIMEOUT).toNanos(),
                groupChannels(settings));
    }

    @Override
    public final WireProtocol wireProtocol() {
        return WireProtocol.AERON;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        final AeronNodeConfig config = config(resolve(settings));
        final Guarantees guarantees = reliableGuarantees(
                config.driver().maxMessageBytes(),
                config.driver().livenessTimeoutNs(),
                Guarantee.DUPLEX,
                Guarantee.CROSSES_PROCESSES);
        return config.invokesDriverOnSend() ? guarantees : guarantees.with(IoModel.POLLED_CONCURRENT);
    }

    @Override
    public final EffectiveSettings effectiveSettings(final Settings settings) {
        final Settings resolvedSettings = resolve(settings);
        final AeronNodeConfig config = config(resolvedSettings);
        final boolean isBatching = !medium.sharesServerDriver() && config.sendMode() == SendMode.BATCHED;
        return new EffectiveSettings(
                resolvedSettings,
                isBatching ? config.driver().mtuBytes() : 0,
                config.externalDirectory() == null
                        ? toOptionValue(config.driver().threadingMode())
                        : EffectiveSettings.EXTERNAL_DRIVER,
                config.externalDirectory() == null ? DriverDirectories.fallback() : "");
    }

    @Override
    public final Node open(final Settings settings, final NodeContext context) {
        return applyThreadingMode(AeronNode.open(medium, config(resolve(settings)), context), settings, context);
    }

    @Override
    public Availability availability(final Settings settings) {
        if (!Object.class.getModule().isOpen(OPENED_PACKAGE, UnsafeApi.class.getModule())) {
            return Availability.unavailable(
                    "Agrona needs the JVM option --add-opens java.base/" + OPENED_PACKAGE + "=ALL-UNNAMED");
        }
        final Path externalPath = externalDirectory(settings);
        if (externalPath == null) {
            return DriverDirectories.availability();
        }
        return Files.isDirectory(externalPath)
                ? Availability.available()
                : Availability.unavailable(
                        "option dir=" + externalPath + ": the media driver's directory does not exist");
    }

    private static ThreadingMode resolveThreadingMode(final Settings settings, final ThreadingMode defaultThreading) {
        final DriverThreadingChoice choice = settings.get(DRIVER_THREADING);
        return choice == DriverThreadingChoice.AUTO ? defaultThreading : ThreadingMode.valueOf(choice.name());
    }

    private static IdleMode resolveIdleMode(final DriverIdleChoice choice, final ThreadingMode threading) {
        if (choice == DriverIdleChoice.AUTO) {
            return threading == ThreadingMode.DEDICATED ? IdleMode.SPIN : IdleMode.BACKOFF;
        }
        return IdleMode.valueOf(choice.name());
    }

    private static @Nullable Path externalDirectory(final Settings settings) {
        final String directory = settings.get(DIR);
        return directory.isEmpty() ? null : Path.of(directory);
    }

    /** The idle strategy of an embedded media driver's threads: an {@link IdleMode} constant, or automatic. */
    private enum DriverIdleChoice {
        /** Busy-spins in dedicated mode, otherwise backs off. */
        AUTO,
        /** Busy-spins. */
        SPIN,
        /** Yields the CPU. */
        YIELD,
        /** Spins, then yields, then parks for up to 1 ms. */
        BACKOFF,
        /** Parks for 100 microseconds. */
        SLEEP
    }

    /** The threading mode of an embedded media driver, with Aeron's names. */
    private enum DriverThreadingChoice {
        /** The transport's default, which is the same on every host. */
        AUTO,
        /** No threads. The thread that polls the node invokes the driver. */
        INVOKER,
        /** One thread for conductor, sender and receiver. */
        SHARED,
        /** One thread for sender and receiver, one for the conductor. */
        SHARED_NETWORK,
        /** One thread each for conductor, sender and receiver. */
        DEDICATED
    }
}
