package io.fizeau.transports.aeron;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class AeronUdpExternalDriverConformanceIT extends TransportConformance {
    private final ExternalDriver driver = new ExternalDriver();

    @AfterAll
    void closeDriver() {
        driver.close();
    }

    @Override
    protected String spec() {
        return "aeron-udp?threading=internal&connectTimeout=6s&dir=" + driver.directory();
    }
}
