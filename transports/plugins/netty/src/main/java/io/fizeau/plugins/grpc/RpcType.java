package io.fizeau.plugins.grpc;

/** The gRPC method type that carries the messages. */
enum RpcType {
    /** One bidirectional stream per connection. */
    STREAM,
    /** One unary call per request. */
    UNARY
}
