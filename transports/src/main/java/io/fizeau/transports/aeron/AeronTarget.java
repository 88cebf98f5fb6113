package io.fizeau.transports.aeron;

import io.fizeau.core.address.Address;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A listen or connect address, parsed into an Aeron directory, endpoint and stream ID.
 *
 * @param address the original address.
 * @param directory the directory of the media driver to use, or null for the node's own driver.
 * @param endpoint the host and port, or empty for IPC.
 * @param streamId the stream ID. For an IPC listener, 0 selects an unused stream ID.
 */
record AeronTarget(Address address, @Nullable Path directory, String endpoint, int streamId) {}
