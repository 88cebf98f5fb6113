package io.fizeau.plugins.grpc;

/**
 * The resolved options of gRPC. Immutable.
 *
 * @param ordersCalls whether the messages of unary calls are delivered in call order.
 * @param windowBytes the initial HTTP/2 window of a stream and of a connection.
 * @param tunesWindow whether gRPC enlarges it to its estimate of the bandwidth-delay product.
 * @param hasApplicationExecutor whether the callbacks run in a thread pool, and not on the event loop.
 */
record GrpcSettings(
        RpcType rpcType, boolean ordersCalls, int windowBytes, boolean tunesWindow, boolean hasApplicationExecutor) {}
