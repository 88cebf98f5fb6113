# What does random loss do to goodput and latency on a 100 Mbit/s link with 20 ms RTT?
suites: [openloop, throughput]
transports: [tcp-nio, aeron-udp]
rounds: 4
perSuite:
  openloop:
    sizes: 256
    rates: 500
    impair: loss=1%:delay=10ms:rate=100mbit:queue=256k
  throughput:
    sizes: 8KiB
    impair:
      - delay=10ms:rate=100mbit:queue=256k
      - loss=1%:delay=10ms:rate=100mbit:queue=256k
      - loss=5%:delay=10ms:rate=100mbit:queue=256k
