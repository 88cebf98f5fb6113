package io.fizeau.core.tck;

import io.fizeau.core.registry.Transports;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Runs the TCK on the transport that {@link TckRunner} stored in the launcher session. */
@ExtendWith(SpecConformance.TargetResolver.class)
final class SpecConformance extends TransportConformance {

    private final TckTarget target;

    SpecConformance(final TckTarget target) {
        this.target = target;
    }

    @Override
    protected String spec() {
        return target.spec();
    }

    @Override
    protected Transports transports() {
        return target.transports();
    }

    @Override
    protected Duration timeout() {
        return target.timeout();
    }

    /** Resolves the target from the launcher session. */
    static final class TargetResolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context) {
            return parameter.getParameter().getType() == TckTarget.class;
        }

        @Override
        public Object resolveParameter(final ParameterContext parameter, final ExtensionContext context) {
            return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(TckTarget.STORE_NAMESPACE))
                    .computeIfAbsent(
                            TckTarget.class,
                            key -> {
                                throw new IllegalStateException("run by TckRunner only");
                            },
                            TckTarget.class);
        }
    }
}
