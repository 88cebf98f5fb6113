package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A plug-in layer whose method {@code plantedMethod} lengthens each round trip by a percentage, in the server. */
public final class PlantedLayer implements TransformLayer {
    private static final Option<Integer> PERCENT = Option.integer("percent", 0, 0, 100, "the added time");

    @Override
    public String name() {
        return "planted";
    }

    @Override
    public String description() {
        return "adds time in the server, for tests";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(PERCENT);
    }

    @Override
    public int maxOverheadBytes(Settings settings, int messageBytes) {
        return 0;
    }

    @Override
    public TransformSource source(Settings settings, Guarantees below) {
        return isConnecting -> new Planted(isConnecting ? 0 : settings.get(PERCENT));
    }

    static Path writeJar(Path directory) throws IOException {
        return PluginJar.ofLayer(directory, PlantedLayer.class);
    }

    private static final class Planted implements Transform {
        private final int percent;
        private long lastEndNs = System.nanoTime();
        private long roundTripNs;

        Planted(int percent) {
            this.percent = percent;
        }

        @Override
        public int encode(DirectBuffer message, int offset, int length, MutableDirectBuffer target) {
            if (percent > 0) {
                plantedMethod();
            }
            target.putBytes(0, message, offset, length);
            return length;
        }

        private void plantedMethod() {
            long startNs = System.nanoTime();
            // Converges on the median time between two calls, which stalls and pauses do not distort.
            roundTripNs += Long.signum(startNs - lastEndNs - roundTripNs) * (1 + roundTripNs / 100);
            do {
                lastEndNs = System.nanoTime();
            } while (lastEndNs - startNs < roundTripNs * percent / 100);
        }

        @Override
        public DecodeResult decode(DirectBuffer encoded, int offset, int length, DirectBuffer message) {
            message.wrap(encoded, offset, length);
            return DecodeResult.MESSAGE;
        }
    }
}
