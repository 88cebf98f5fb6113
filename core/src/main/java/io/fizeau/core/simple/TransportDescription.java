package io.fizeau.core.simple;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.WireProtocol;
import java.util.List;
import java.util.function.Function;

/** What a {@link SimpleTransport} declares. A builder: each method returns this instance. Not thread-safe. */
public final class TransportDescription {
    final String name;
    final String summary;
    final WireProtocol wireProtocol;
    final int maxMessageBytes;

    // Written by the plug-in, before the adapter reads them.
    List<Guarantee> guarantees = List.of();
    List<Option<?>> options = List.of();
    Function<Settings, IoModel> ioModel = settings -> IoModel.POLLED;
    String command = "";
    String readyPattern = "";

    /**
     * Describes a polled transport that may lose and reorder messages.
     *
     * @param name the name in spec strings: lower-case letters, digits and hyphens.
     * @param summary one phrase for {@code fizeau list}.
     * @param wireProtocol the lowest protocol that carries the messages. With {@code OTHER}, they do not cross a
     *     network, and the port only identifies the server.
     * @param maxMessageBytes the length of the longest message, at least 80.
     */
    public TransportDescription(
            final String name, final String summary, final WireProtocol wireProtocol, final int maxMessageBytes) {
        this.name = name;
        this.summary = summary;
        this.wireProtocol = wireProtocol;
        this.maxMessageBytes = maxMessageBytes;
    }

    /**
     * Declares guarantees, which the TCK verifies. Message boundaries, full duplex, and operation across processes and
     * hosts are implied. {@code CONNECTED} promises that a dead peer is detected within five seconds.
     */
    public TransportDescription guarantees(final Guarantee... declared) {
        guarantees = List.of(declared);
        return this;
    }

    /** Declares options for spec strings. {@link Endpoint#settings()} has their values. */
    public TransportDescription options(final Option<?>... declared) {
        options = List.of(declared);
        return this;
    }

    /**
     * Declares which thread receives the messages.
     *
     * @param model {@code POLLED} if {@link MessageChannel#poll} reads without blocking; {@code LIBRARY_QUEUE} if it takes
     *     what a library's threads have received; {@code LIBRARY_CALLBACKS} if those threads deliver; or, for a
     *     client-only transport, {@code BLOCKING} if it waits for a response for up to 100 ms.
     */
    public TransportDescription ioModel(final IoModel model) {
        return ioModel(settings -> model);
    }

    /** Declares an {@linkplain #ioModel(IoModel) I/O model} that depends on the options. */
    public TransportDescription ioModel(final Function<Settings, IoModel> modelOfSettings) {
        ioModel = modelOfSettings;
        return this;
    }

    /**
     * Declares a program that Fizeau starts with each server: a broker, or the whole server of a client-only transport.
     * It is ready when its port accepts a TCP connection. The option {@code command} replaces it.
     *
     * @param defaultCommand a command line for {@code sh} that stays in the foreground, and listens on {@code {host}} and
     *     {@code {port}}.
     */
    public TransportDescription process(final String defaultCommand) {
        return process(defaultCommand, "");
    }

    /** Declares a {@linkplain #process(String) program} that is ready when a line of its output matches a regular expression. */
    public TransportDescription process(final String defaultCommand, final String defaultReadyPattern) {
        command = defaultCommand;
        readyPattern = defaultReadyPattern;
        return this;
    }
}
