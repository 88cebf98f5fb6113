package io.fizeau.core.tck;

import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckFixture;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The fixture, limits and argument sources that the test class provides to the contract interfaces. */
interface ContractContext {
    /** The argument source for {@link #ALL_MODES}, plus {@link #PAIRED_MODES} with the server in another JVM. */
    String ALL_MODES_WITH_REMOTE = "allModesWithRemote";

    /** The argument source for {@link #PAIRED_MODES}, with the server both in this JVM and in another. */
    String PAIRED_MODES_WITH_REMOTE = "pairedModesWithRemote";

    /** The argument source for all combinations of server and client threading modes, in one JVM. */
    String ALL_MODES = "allModes";

    /** The argument source that covers each threading mode on each side at least once, in one JVM. */
    String PAIRED_MODES = "pairedModes";

    /** The argument source for each threading mode of the client. */
    String CLIENT_MODES = "clientModes";

    /** The argument source for each threading mode of the server. */
    String SERVER_MODES = "serverModes";

    /**
     * The time after which a test settles for fewer messages. On a loaded host, a message that needs two thread
     * handoffs can take milliseconds.
     */
    long SEND_TIME_BUDGET_NS = TimeUnit.SECONDS.toNanos(3);

    /** The tag of the tests of message sizes, ordering, integrity and back pressure, which a quick build selects. */
    String ESSENTIAL = "essential";

    /** The display name pattern of parameterised tests. */
    String DISPLAY_NAME = "{0}";

    /** Returns configurations that cover each threading mode on each side at least once, in one JVM. */
    Stream<TckConfig> pairedModes();

    /** Returns the fixture of the running test. */
    TckFixture fixture();

    /** Returns the number of concurrent connections that one node must support. */
    int connectionCount();

    /** Returns the maximum number of bytes that a connection may accept while its peer does not read. */
    long maxBufferedBytes();

    /** Returns the allocation limit per echoed message. */
    int maxAllocationPerEchoBytes();

    /** Returns the transport's guarantees, or skips the test if a required one is not declared. */
    default Guarantees assumeGuarantees(final TckConfig config, final Guarantee... required) {
        final Guarantees guarantees = fixture().guarantees(config.clientMode());
        for (final Guarantee guarantee : required) {
            Assumptions.assumeTrue(guarantees.has(guarantee), "does not declare the guarantee " + guarantee.label());
        }
        return guarantees;
    }

    /** Returns how many of the given number of messages must arrive: all, or one if the transport is unreliable. */
    default int requiredDeliveries(final TckConfig config, final int sentCount) {
        return assumeGuarantees(config).has(Guarantee.RELIABLE) ? sentCount : 1;
    }
}
