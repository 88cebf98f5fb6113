package io.fizeau.core.tck.rig;

import io.fizeau.core.settings.ThreadingMode;
import java.util.Locale;

/**
 * The configuration of one parameterised TCK test.
 *
 * @param serverMode the server's threading mode.
 * @param clientMode the client's threading mode.
 * @param isRemoteServer whether the server runs in another JVM.
 */
public record TckConfig(ThreadingMode serverMode, ThreadingMode clientMode, boolean isRemoteServer) {
    @Override
    public String toString() {
        return "server=" + serverMode.name().toLowerCase(Locale.ROOT)
                + " client=" + clientMode.name().toLowerCase(Locale.ROOT)
                + (isRemoteServer ? " in two JVMs" : "");
    }
}
