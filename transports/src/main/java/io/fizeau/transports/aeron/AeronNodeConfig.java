package io.fizeau.transports.aeron;

import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an {@link AeronNode}.
 *
 * @param driver the configuration of the embedded driver and of all channels.
 * @param externalDirectory the directory of an external media driver, or null to embed one.
 * @param threadingMode the node's threading mode.
 * @param sendMode the send mode.
 * @param connectTimeoutNs the handshake timeout.
 * @param group the channels of a group send, if the settings select one.
 */
record AeronNodeConfig(
        DriverConfig driver,
        @Nullable Path externalDirectory,
        ThreadingMode threadingMode,
        SendMode sendMode,
        long connectTimeoutNs,
        Optional<GroupChannels> group) {
    /**
     * Returns whether the sending thread runs the driver's duty cycle, as on a caller-driven node with an embedded
     * driver in invoker mode.
     */
    boolean invokesDriverOnSend() {
        return driver.isInvokerMode() && externalDirectory == null && threadingMode == ThreadingMode.CALLER;
    }
}
