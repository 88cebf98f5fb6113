# Should our order service move from gRPC to Netty or Aeron? 'fizeau sweep' decides; 'fizeau run' measures only our rate.
suites: openloop
transports: ["grpc?tls=true&rpc=unary&wait=select", "netty?tls=true&wait=select", aeron-udp]
sizes: 200/2KiB@90%+200/64KiB@10%
rates: 1k
arrivals: poisson
connections: 64
service: sleep:2ms
workers: 16
impair: delay=500us:loss=0.1%
slo: p99=20ms
needs: encrypted
