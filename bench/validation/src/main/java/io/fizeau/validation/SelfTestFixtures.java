package io.fizeau.validation;

import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.SendMode;

/** Fixtures that several self-tests share. Stateless. */
final class SelfTestFixtures {
    /** The default transport of self-tests. It crosses processes and is available on every host. */
    static final String TRANSPORT = "tcp-nio";

    private static final int MESSAGE_BYTES = 32;
    private static final String AUTO = "auto";

    private SelfTestFixtures() {}

    /** Creates a fixture with the client in this JVM and the server in a child process. */
    static BenchmarkFixture create(final String service) {
        return new BenchmarkFixture(
                new TrialSettings(TRANSPORT, SendMode.EACH, MESSAGE_BYTES, TrialSettings.PROCESS, AUTO, AUTO)
                        .withServiceTime(service));
    }
}
