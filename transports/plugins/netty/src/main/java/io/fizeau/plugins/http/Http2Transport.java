package io.fizeau.plugins.http;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.PathCapacity;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import java.util.ArrayList;
import java.util.List;

/** HTTP/2 on one connection: by ALPN with TLS, and with prior knowledge otherwise. Stateless. */
public final class Http2Transport extends HttpTransport {
    private static final int MAX_DERIVED_WINDOW_BYTES = 16 << 20;

    /** A small message waits for the data that the window has let into TCP's send buffer. The default is that of gRPC. */
    static final Option<Integer> WINDOW = Option.bytes(
                    "windowBytes",
                    1 << 20,
                    64 << 10,
                    1 << 28,
                    "HTTP/2 flow control window; unless set explicitly, it grows with pathBytes, and is 16m with ordered=true")
            .relieving(Relief.WINDOW);

    /** Creates the transport. Called by the service loader. */
    public Http2Transport() {
        super(true);
    }

    @Override
    public String name() {
        return "http2";
    }

    @Override
    public String description() {
        return "HTTP/2 over Netty: each message is one POST on its own stream";
    }

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(List.of(StandardOptions.ORDERED, WINDOW));
        options.addAll(super.options());
        return List.copyOf(options);
    }

    /** In order, no message can overtake, so a small window has no benefit. */
    @Override
    protected Settings resolve(final Settings settings) {
        final long neededBytes = isOrdered(settings)
                ? MAX_DERIVED_WINDOW_BYTES
                : PathCapacity.of(settings)
                        .map(PathCapacity::receiveWindowBytes)
                        .orElse(0L);
        return settings.withDefault(
                WINDOW, (int) Math.max(WINDOW.defaultValue(), Math.min(MAX_DERIVED_WINDOW_BYTES, neededBytes)));
    }

    /** The largest derived window exceeds TCP's usual one, which the kernel manages. */
    @Override
    public int windowBytes(final Settings settings) {
        final int windowBytes = resolve(settings).get(WINDOW);
        return windowBytes < MAX_DERIVED_WINDOW_BYTES ? windowBytes : 0;
    }
}
