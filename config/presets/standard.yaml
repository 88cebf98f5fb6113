# Ten rounds of longer forks. What this preset omits comes from quick.yaml.
rounds: 10
warmup: 3s
jmh: -r 5s
timeLimit: 1h

perSuite:
  roundtrip:
    transports: &transports [tcp-nio, tcp-blocking, aeron-udp, aeron-ipc, uds]
  openloop: {transports: *transports}
  throughput:
    transports: *transports
    jmh: -p sends=each,batched
  security: {warmup: 4s}
