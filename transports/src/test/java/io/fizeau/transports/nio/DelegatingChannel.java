package io.fizeau.transports.nio;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A plain channel whose methods tests can override. */
class DelegatingChannel implements ConnectionChannel {
    private final ChannelFactory.PlainChannel delegate;

    DelegatingChannel(final SocketChannel socket) {
        delegate = new ChannelFactory.PlainChannel(socket);
    }

    @Override
    public boolean handshake() {
        return delegate.handshake();
    }

    @Override
    public int read(final ByteBuffer target) throws IOException {
        return delegate.read(target);
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        return delegate.write(source);
    }

    @Override
    public void shutdownOutput() throws IOException {
        delegate.shutdownOutput();
    }

    @Override
    public boolean hasBufferedInput() {
        return delegate.hasBufferedInput();
    }

    @Override
    public boolean wantsWrite() {
        return delegate.wantsWrite();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
