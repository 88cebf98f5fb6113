package io.fizeau.bench.common.usage;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.IoModel;
import java.util.Locale;

/** Which thread of a client or a server waits for its messages, and how. */
public enum WaitModel {
    /** The harness's thread polls the transport. */
    CALLER_POLLS,
    /** The harness's thread blocks in the transport. */
    CALLER_BLOCKS,
    /** The transport's threads poll, with the strategy of its option {@code idle}, and run the handlers. */
    TRANSPORT_POLLS,
    /** The transport's threads block, and run the handlers. */
    TRANSPORT_BLOCKS,
    /** A library's threads block, and fill a queue that the harness's thread polls. */
    LIBRARY_QUEUE,
    /** A library's threads block, and run the handlers. */
    LIBRARY_CALLBACKS;

    /** Returns the model of one side. */
    public static WaitModel of(final IoModel ioModel, final ThreadingMode threading) {
        final boolean isCallerDriven = threading == ThreadingMode.CALLER;
        if (ioModel.hasLibraryThreads()) {
            return isCallerDriven ? LIBRARY_QUEUE : LIBRARY_CALLBACKS;
        }
        if (ioModel.blocksInPoll()) {
            return isCallerDriven ? CALLER_BLOCKS : TRANSPORT_BLOCKS;
        }
        return isCallerDriven ? CALLER_POLLS : TRANSPORT_POLLS;
    }

    /** Returns the model of a transport's client. */
    public static WaitModel ofClient(final ConfiguredTransport transport) {
        return of(
                transport.guarantees().ioModel(),
                transport.threadingSupport().clientMode(transport.settings().get(CommonOptions.THREADING)));
    }

    /** Returns the model of a transport's server. */
    public static WaitModel ofServer(final ConfiguredTransport transport) {
        return of(
                transport.guarantees().ioModel(),
                transport.threadingSupport().serverMode(transport.settings().get(CommonOptions.THREADING)));
    }

    /** Returns whether the harness's thread runs the handlers. */
    public boolean isCallerDriven() {
        return callerPolls() || this == CALLER_BLOCKS;
    }

    /** Returns the threading mode of the connections. */
    public ThreadingMode threadingMode() {
        return isCallerDriven() ? ThreadingMode.CALLER : ThreadingMode.INTERNAL;
    }

    /** Returns whether the harness's thread makes empty polls, which an {@link IdleTimer} can time. */
    public boolean callerPolls() {
        return this == CALLER_POLLS || this == LIBRARY_QUEUE;
    }

    /** Returns whether the thread of the handlers blocks, so that its CPU time is its work. */
    public boolean blocks() {
        return !callerPolls() && this != TRANSPORT_POLLS;
    }

    /** Returns whether the messages pass through a library's own threads. */
    public boolean hasLibraryThreads() {
        return this == LIBRARY_QUEUE || this == LIBRARY_CALLBACKS;
    }

    /** Returns whether the transport or its library has threads that block, so that their CPU time is their work. */
    boolean hasBlockingThreads() {
        return hasLibraryThreads() || this == TRANSPORT_BLOCKS;
    }

    /** Returns how the thread of the handlers waits, for a fork's notes: {@code blocks}, or else its idle mode. */
    public String label(final IdleMode idleMode) {
        return blocks() ? "blocks" : idleMode.name().toLowerCase(Locale.ROOT);
    }
}
