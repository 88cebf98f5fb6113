package peers;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Unary calls on plain grpc-java. {@code serve HOST PORT WORKERS SLEEP_US} answers {@code pkg.Orders/Get} with the request after a sleep in a
 * fixed pool, and {@code pkg.Orders/Count} with the number of those calls. {@code call HOST PORT RATE} prints the median latency at that
 * rate and the highest rate. {@code count HOST PORT} prints the server's count.
 */
final class UnaryGrpc {
    private static final int SECONDS = 5;
    private static final int WARM_UP_CALLS = 30_000;
    private static final int WINDOW = 64;
    private static final MethodDescriptor<byte[], byte[]> GET = method("Get");
    private static final MethodDescriptor<byte[], byte[]> COUNT = method("Count");
    private static final AtomicLong CALLS = new AtomicLong();

    public static void main(String[] args) throws Exception {
        InetSocketAddress address = new InetSocketAddress(args[1], Integer.parseInt(args[2]));
        if (args[0].equals("serve")) {
            serve(address, Integer.parseInt(args[3]), 1_000 * Long.parseLong(args[4]));
            return;
        }
        ManagedChannel channel = NettyChannelBuilder.forAddress(address).usePlaintext().directExecutor().build();
        Semaphore done = new Semaphore(0);
        if (args[0].equals("count")) {
            call(channel, COUNT, response -> {
                System.out.println("calls " + new String(response));
                done.release();
            });
            done.acquire();
        } else {
            saturate(channel, COUNT, WARM_UP_CALLS);
            int rate = Integer.parseInt(args[3]);
            medianNs(channel, rate);
            System.out.println("p50 " + medianNs(channel, rate) + " rate " + saturate(channel, GET, 2 * SECONDS * rate));
        }
        System.exit(0);
    }

    private static void serve(InetSocketAddress address, int workers, long sleepNs) throws Exception {
        NettyServerBuilder.forAddress(address)
                .executor(Executors.newFixedThreadPool(workers))
                .addService(ServerServiceDefinition.builder("pkg.Orders")
                        .addMethod(GET, (call, headers) -> respond(call, request -> {
                            CALLS.incrementAndGet();
                            sleepUntil(System.nanoTime() + sleepNs);
                            return request;
                        }))
                        .addMethod(COUNT, (call, headers) -> respond(call, request -> CALLS.toString().getBytes()))
                        .build())
                .build()
                .start()
                .awaitTermination();
    }

    private static ServerCall.Listener<byte[]> respond(ServerCall<byte[], byte[]> call, UnaryOperator<byte[]> handler) {
        call.request(2);
        return new ServerCall.Listener<>() {
            private byte[] request;

            @Override
            public void onMessage(byte[] message) {
                request = message;
            }

            @Override
            public void onHalfClose() {
                byte[] response = handler.apply(request);
                call.sendHeaders(new Metadata());
                call.sendMessage(response);
                call.close(Status.OK, new Metadata());
            }
        };
    }

    /** A latency starts when its call is due. */
    private static long medianNs(ManagedChannel channel, int rate) throws InterruptedException {
        long[] latenciesNs = new long[SECONDS * rate];
        Semaphore done = new Semaphore(0);
        long startNs = System.nanoTime();
        for (int i = 0; i < latenciesNs.length; i++) {
            int index = i;
            long dueNs = startNs + i * 1_000_000_000L / rate;
            sleepUntil(dueNs);
            call(channel, GET, response -> {
                latenciesNs[index] = System.nanoTime() - dueNs;
                done.release();
            });
        }
        done.acquire(latenciesNs.length);
        Arrays.sort(latenciesNs);
        return latenciesNs[latenciesNs.length / 2];
    }

    /** Returns the calls per second. */
    private static long saturate(ManagedChannel channel, MethodDescriptor<byte[], byte[]> method, int count) throws InterruptedException {
        Semaphore window = new Semaphore(WINDOW);
        long startNs = System.nanoTime();
        for (int i = 0; i < count; i++) {
            window.acquire();
            call(channel, method, response -> window.release());
        }
        window.acquire(WINDOW);
        return count * 1_000_000_000L / (System.nanoTime() - startNs);
    }

    private static void call(ManagedChannel channel, MethodDescriptor<byte[], byte[]> method, Consumer<byte[]> onResponse) {
        ClientCall<byte[], byte[]> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    private byte[] response;

                    @Override
                    public void onMessage(byte[] message) {
                        response = message;
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!status.isOk()) {
                            System.out.println(status);
                            System.exit(1);
                        }
                        onResponse.accept(response);
                    }
                },
                new Metadata());
        call.request(2);
        call.sendMessage(new byte[32]);
        call.halfClose();
    }

    private static void sleepUntil(long endNs) {
        for (long leftNs = endNs - System.nanoTime(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        MethodDescriptor.Marshaller<byte[]> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(byte[] message) {
                return new ByteArrayInputStream(message);
            }

            @Override
            public byte[] parse(InputStream in) {
                try {
                    return in.readAllBytes();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("pkg.Orders/" + name)
                .build();
    }
}
