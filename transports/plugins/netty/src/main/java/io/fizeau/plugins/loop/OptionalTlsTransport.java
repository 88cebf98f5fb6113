package io.fizeau.plugins.loop;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.transports.tls.engine.NamedGroup;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A transport over TCP that has the option {@code tls}, and those of {@link TlsContexts}. Stateless. */
public abstract class OptionalTlsTransport extends LoopTransport {
    private static final Option<Boolean> TLS = Option.flag("tls", false, "use TLS 1.3");

    /** Creates the transport. */
    protected OptionalTlsTransport() {}

    @Override
    public List<Option<?>> options() {
        final List<Option<?>> options = new ArrayList<>(super.options());
        options.add(TLS);
        options.addAll(TlsContexts.options());
        return List.copyOf(options);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        // The plaintext baseline of a row states tls=false, and keeps the row's other options.
        for (final Option<?> option :
                List.of(TlsContexts.PROVIDER, TlsContexts.CLIENT_AUTH, TlsContexts.RESUME, NamedGroup.OPTION)) {
            if (settings.isExplicit(option) && !settings.isExplicit(TLS)) {
                throw TransportException.badRequest(name() + ": " + option.name() + " has no effect without tls=true");
            }
        }
        final Guarantees plain = super.guarantees(settings);
        return settings.get(TLS) ? plain.with(Guarantee.ENCRYPTED, Guarantee.AUTHENTICATED) : plain;
    }

    @Override
    public final Availability availability(final Settings settings) {
        final Availability loop = super.availability(settings);
        return loop.isAvailable() && settings.get(TLS) ? TlsContexts.availability(settings) : loop;
    }

    @Override
    public final Optional<String> withoutSecurity(final Settings settings) {
        return settings.get(TLS) ? Optional.of(name() + '?' + TLS.name() + "=false") : Optional.empty();
    }

    /** Loads the keys for a node; empty without TLS. */
    protected static Optional<TlsContexts> tls(final Settings settings) {
        return settings.get(TLS) ? Optional.of(TlsContexts.of(settings)) : Optional.empty();
    }
}
