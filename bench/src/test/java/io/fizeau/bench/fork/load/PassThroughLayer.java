package io.fizeau.bench.fork.load;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A layer that leaves messages unchanged, and passes each accepted send to an observer. Does not allocate per message. */
public abstract class PassThroughLayer implements TransformLayer {
    private final String name;

    protected PassThroughLayer(final String name) {
        this.name = name;
    }

    /** Returns the observer for one end of one connection. */
    protected abstract Consumer<DirectBuffer> newObserver();

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return "observes sends, for tests";
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 0;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        return isConnecting -> new Transform() {
            private final Consumer<DirectBuffer> observer = newObserver();
            private final DirectBuffer sent = new UnsafeBuffer(new byte[0]);

            @Override
            public int encode(
                    final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
                target.putBytes(0, message, offset, length);
                sent.wrap(message, offset, length);
                return length;
            }

            @Override
            public void onAccepted() {
                observer.accept(sent);
            }

            @Override
            public DecodeResult decode(
                    final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
                message.wrap(encoded, offset, length);
                return DecodeResult.MESSAGE;
            }
        };
    }
}
