# Twenty rounds of long forks, with three message sizes. What this preset omits comes from quick.yaml.
rounds: 20
warmup: 5s
jmh: -r 10s
timeLimit: 8h

perSuite:
  roundtrip: &latency
    transports: &transports [tcp-nio, tcp-blocking, aeron-udp, aeron-ipc, uds]
    sizes: &sizes [32, 256, 1024]
  openloop: *latency
  throughput:
    transports: *transports
    sizes: *sizes
    jmh: -p sends=each,batched
