package io.fizeau.bench.common.pin;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.NativeLongByReference;
import io.fizeau.core.host.HostPlatform;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** Reads kernel variables with sysctlbyname(3), which macOS has in place of {@code /proc} and {@code /sys}. Stateless. */
public final class Sysctl {
    private static final int MAX_VALUE_BYTES = 256;

    private Sysctl() {}

    /** Returns a string; empty if this system lacks it. */
    public static Optional<String> text(final String name) {
        return read(name).map(Native::toString);
    }

    /** Returns a 32-bit integer; empty if this system lacks it. */
    static Optional<Integer> integer(final String name) {
        return read(name)
                .map(value ->
                        ByteBuffer.wrap(value).order(ByteOrder.nativeOrder()).getInt());
    }

    private static Optional<byte[]> read(final String name) {
        if (HostPlatform.isLinux()) {
            return Optional.empty();
        }
        try {
            final byte[] value = new byte[MAX_VALUE_BYTES];
            final Object[] arguments = {
                name, value, new NativeLongByReference(new NativeLong(value.length)), Pointer.NULL, new NativeLong(0)
            };
            final int status =
                    NativeLibrary.getProcess().getFunction("sysctlbyname").invokeInt(arguments);
            return status == 0 ? Optional.of(value) : Optional.empty();
        } catch (final LinkageError e) {
            return Optional.empty();
        }
    }
}
