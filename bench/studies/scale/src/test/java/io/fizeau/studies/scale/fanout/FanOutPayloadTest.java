package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.IncompressibleLoadContract;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.transports.link.ImpairedHop;
import java.util.Optional;

class FanOutPayloadTest extends IncompressibleLoadContract {

    @Override
    protected void send(ConfiguredTransport transport, ClientContext context, int messages) {
        final FanOutSettings settings = new FanOutSettings(
                Arrivals.parse("constant", 10_000, 1), TIMEOUT_NS, 2, Optional.empty(), ImpairedHop.SHARED, false);
        try (FanOutLoad fanOut = new FanOutLoad(new FanOutNetwork(context), settings, 1)) {
            fanOut.begin(MessageCheck.SEQUENCE);
            repeat(messages, fanOut::publish);
        }
    }
}
