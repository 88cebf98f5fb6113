package io.fizeau.bench.server;

import io.fizeau.bench.common.counters.AeronDriverCounters;
import io.fizeau.bench.common.counters.CounterSet;
import io.fizeau.bench.common.counters.HostTraffic;
import io.fizeau.bench.common.counters.NamespaceCounters;
import io.fizeau.bench.common.counters.SocketTable;
import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.host.HostFiles;
import java.util.HashMap;
import java.util.Map;

/** Encodes the {@link HostTraffic} of this host as one line of the control protocol. Stateless. */
final class HostTrafficLine {
    private static final String TCP = "tcp";
    private static final String UDP = "udp";
    private static final String SENT = "sent";
    private static final String DRIVER = "driver";
    private static final String SOCKETS = "sockets";
    private static final String MISSING = HostFiles.UNAVAILABLE + "the server's host did not report it";

    private HostTrafficLine() {}

    /** Reads the counters of the server at an address. Blocks for a few milliseconds. */
    static String read(final NamespaceCounters namespace, final Address address, final boolean shouldListSockets) {
        final Map<String, String> fields = new HashMap<>();
        fields.put(TCP, format(namespace.tcp()));
        fields.put(UDP, format(namespace.udp()));
        fields.put(
                DRIVER, format(AeronDriverCounters.read(ProcessHandle.current().pid())));
        if (address instanceof HostPort socket) {
            fields.put(SENT, format(namespace.sentFrom(socket.resolve().getAddress())));
            if (shouldListSockets) {
                fields.put(SOCKETS, SocketTable.listAccepted(socket.port()));
            }
        }
        return JsonLine.format(fields);
    }

    /** Parses the result of {@link #read}. Whatever the line lacks is unavailable. */
    static HostTraffic parse(final String line) {
        final Map<String, String> fields = JsonLine.parse(line);
        return new HostTraffic(
                counters(fields, TCP),
                counters(fields, UDP),
                counters(fields, SENT),
                counters(fields, DRIVER),
                SocketTable.parse(fields.getOrDefault(SOCKETS, MISSING)));
    }

    private static String format(final CounterSet counters) {
        return counters.isAvailable() ? CounterLine.format(counters.values()) : counters.reason();
    }

    private static CounterSet counters(final Map<String, String> fields, final String name) {
        final String text = fields.getOrDefault(name, MISSING);
        return HostFiles.isAvailable(text) ? CounterSet.of(CounterLine.parse(text)) : CounterSet.unavailable(text);
    }
}
