# We use Netty and gRPC, with 200 B requests and 4 KiB responses. Would Aeron be faster, and why?
suites: roundtrip
sizes: 200/4KiB
transports:
  - netty
  - netty?wait=select
  - grpc
  - grpc?rpc=unary
  - aeron-udp
baseline: netty
rounds: 5
flamegraph: true
