package io.fizeau.studies.balancing;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.IncompressibleLoadContract;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.registry.ConfiguredTransport;

class BalancingPayloadTest extends IncompressibleLoadContract {

    @Override
    protected void send(ConfiguredTransport transport, ClientContext context, int messages) {
        final LoadBalancingSettings settings = new LoadBalancingSettings(
                "random",
                1,
                ServerFault.NONE,
                1,
                0,
                ServiceTime.parse("constant:100us"),
                0.5,
                context.settings().messageBytes(),
                1);
        try (LoadBalancingLoop loop = new LoadBalancingLoop(transport, settings, Thread::new, error -> {})) {
            loop.begin(0);
            repeat(messages, loop::sendNext);
            loop.finish();
        }
    }
}
