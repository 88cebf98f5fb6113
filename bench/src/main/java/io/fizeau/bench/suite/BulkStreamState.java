package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.NetworkStreamTrial;
import io.fizeau.core.settings.SendMode;
import java.util.Locale;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The JMH state of a one-way stream over an impaired link, which sends as fast as the transport accepts messages. */
@State(Scope.Thread)
public abstract class BulkStreamState extends ImpairedParams {
    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** The send mode: each or batched. */
    @Param("batched")
    public String sends;

    NetworkStreamTrial trial;

    /** Opens client and server, and verifies the full payload of a few messages. */
    final void openStream() {
        trial = NetworkStreamTrial.connect(
                impairedSettings(transport, SendMode.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes));
    }

    /** Closes client and server. */
    @TearDown(Level.Trial)
    public void close() {
        trial.close();
    }
}
