package io.fizeau.bench.server;

import io.fizeau.core.address.Address;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.Map;
import java.util.Optional;

/**
 * A server started separately with {@code fizeau serve}, on this host or another. It has no control channel, so its
 * statistics are unavailable.
 *
 * @param address the address that it listens on.
 */
public record ExternalServer(Address address) implements BenchmarkServer {
    private static final String UNAVAILABLE = "unavailable: the server was started elsewhere";

    @Override
    public Optional<ServerStatistics> statistics() {
        return Optional.empty();
    }

    @Override
    public Map<Note, String> notes() {
        return Map.of(Notes.CPU.server(), UNAVAILABLE, Notes.SERVER_METRICS, UNAVAILABLE);
    }

    @Override
    public Map<String, String> manifest() {
        return Map.of("server", UNAVAILABLE);
    }

    @Override
    public boolean isAlive() {
        return true;
    }

    @Override
    public String serverError() {
        return "the server at " + address.text() + " was started elsewhere: check its output";
    }

    @Override
    public void close() {
        // This process does not own the server.
    }
}
