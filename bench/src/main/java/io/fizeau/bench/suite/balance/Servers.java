package io.fizeau.bench.suite.balance;

import io.fizeau.core.address.Address;
import java.util.Map;

/** Where servers run: on a thread of this process, or on other hosts. */
interface Servers extends AutoCloseable {
    /** {@return where a server listens} */
    Address address(int server);

    /**
     * {@return how much later than due an answer left, in ns, for 99 % of those since the last call}
     */
    double latenessNs();

    /** Returns the servers' description of their JVM and transport. With several hosts, it is that of the first. */
    Map<String, String> notes();

    /** Lets a server die with all that it has. It takes new connections. */
    void kill(int server);

    @Override
    void close();
}
