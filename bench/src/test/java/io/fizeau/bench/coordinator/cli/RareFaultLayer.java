package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A plug-in layer that corrupts or loses one response in a whole run. It then creates the file {@code -Drare.marker}. */
public final class RareFaultLayer implements TransformLayer {
    private static final Option<String> FAULT = Option.text("fault", "corrupt", "corrupt or lose");

    /** Just beyond the 200 messages that a fork verifies at its start, so that a closed loop on a busy host reaches it too. */
    private static final int FAULTY_RESPONSE = 250;

    @Override
    public String name() {
        return "rare";
    }

    @Override
    public String description() {
        return "corrupts or loses one message, for tests";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(FAULT);
    }

    @Override
    public int maxOverheadBytes(Settings settings, int messageBytes) {
        return 0;
    }

    @Override
    public TransformSource source(Settings settings, Guarantees below) {
        return isClient -> new RareFault(isClient, settings.get(FAULT).equals("lose"));
    }

    private static final class RareFault implements Transform {
        private final boolean isClient;
        private final boolean loses;
        private int responseCount;

        RareFault(boolean isClient, boolean loses) {
            this.isClient = isClient;
            this.loses = loses;
        }

        @Override
        public int encode(DirectBuffer message, int offset, int length, MutableDirectBuffer target) {
            target.putBytes(0, message, offset, length);
            return length;
        }

        @Override
        public DecodeResult decode(DirectBuffer encoded, int offset, int length, DirectBuffer message) {
            boolean isFaulty = isClient
                    && length == BenchmarkFrame.HEADER_BYTES
                    && ++responseCount == FAULTY_RESPONSE
                    && isFirst();
            message.wrap(encoded, offset, isFaulty ? length - 1 : length);
            return isFaulty && loses ? DecodeResult.DROPPED : DecodeResult.MESSAGE;
        }

        private static boolean isFirst() {
            try {
                return new File(System.getProperty("rare.marker")).createNewFile();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
