package io.fizeau.bench.server;

import io.fizeau.bench.common.noise.NoiseMeter;
import io.fizeau.bench.common.noise.NoiseReport;
import io.fizeau.core.host.HostFiles;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measures system noise in the server process, starting at the first request. Confined to the control thread. */
public final class ServerNoise {
    private @Nullable NoiseMeter meter;

    ServerNoise() {}

    void begin() {
        NoiseMeter activeMeter = meter;
        if (activeMeter == null) {
            activeMeter = new NoiseMeter(HostFiles.ofThisHost());
            meter = activeMeter;
        }
        activeMeter.begin();
    }

    String end() {
        return meter == null
                ? HostFiles.UNAVAILABLE + "the noise measurement was not started"
                : JsonLine.format(meter.end().toStringMap());
    }

    /** Parses the result of {@link BenchmarkServer#stopNoiseMeasurement()}. Returns empty if the measurement is unavailable. */
    public static Optional<NoiseReport> parse(final String text) {
        final Map<String, String> entries = JsonLine.parse(text);
        return entries.isEmpty() ? Optional.empty() : Optional.of(NoiseReport.parse(entries));
    }
}
