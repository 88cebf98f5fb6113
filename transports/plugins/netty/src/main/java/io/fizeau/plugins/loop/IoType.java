package io.fizeau.plugins.loop;

import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.transport.Availability;
import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringDatagramChannel;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;
import org.jspecify.annotations.Nullable;

/** The Netty transport that performs the I/O. */
public enum IoType {
    /** The JDK's selector. */
    NIO,
    /** Netty's native epoll transport, on Linux. */
    EPOLL,
    /** Netty's native io_uring transport, on Linux 5.9 and later. */
    URING;

    /** Returns a new, unregistered client channel. */
    public Channel newClientChannel() {
        return switch (this) {
            case NIO -> new NioSocketChannel();
            case EPOLL -> new EpollSocketChannel();
            case URING -> new IoUringSocketChannel();
        };
    }

    /** Returns a new, unregistered server channel. */
    public ServerChannel newServerChannel() {
        return switch (this) {
            case NIO -> new NioServerSocketChannel();
            case EPOLL -> new EpollServerSocketChannel();
            case URING -> new IoUringServerSocketChannel();
        };
    }

    /** Returns a new, unregistered UDP channel. */
    public DatagramChannel newDatagramChannel() {
        return switch (this) {
            case NIO -> new NioDatagramChannel();
            case EPOLL -> new EpollDatagramChannel();
            case URING -> new IoUringDatagramChannel();
        };
    }

    /** Returns a factory of I/O handlers with Netty's default configuration. */
    IoHandlerFactory handlerFactory() {
        return switch (this) {
            case NIO -> NioIoHandler.newFactory();
            case EPOLL -> EpollIoHandler.newFactory();
            case URING -> IoUringIoHandler.newFactory();
        };
    }

    /** Loads the native library, and returns in one line why this type cannot run here, if it cannot. */
    Availability availability() {
        if (this != NIO && !HostPlatform.isLinux()) {
            return Availability.unavailable("epoll and io_uring require Linux; use io=nio");
        }
        return switch (this) {
            case NIO -> Availability.available();
            case EPOLL -> availability("epoll", Epoll.unavailabilityCause());
            case URING -> availability("io_uring", IoUring.unavailabilityCause());
        };
    }

    static Availability availability(final String name, final @Nullable Throwable failure) {
        return NativeLibrary.availability(name, failure, "use io=nio");
    }
}
