package io.fizeau.studies.scale.connections;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.IncompressibleLoadContract;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.registry.ConfiguredTransport;
import java.util.List;

class EchoPayloadTest extends IncompressibleLoadContract {

    @Override
    protected void send(ConfiguredTransport transport, ClientContext context, int messages) {
        try (MultiConnectionEchoLoad echoing = new MultiConnectionEchoLoad(List.of(context), Thread::new)) {
            echoing.growTo(2);
            echoing.begin(MessageCheck.SEQUENCE);
            echoing.start();
            echoing.advance(2L * messages);
        }
    }
}
