# What does random loss do to goodput and latency on a 100 Mbit/s link with 20 ms RTT?
suites: [LossRecoveryBenchmark.offered, goodput]
transports: [tcp-nio, aeron-udp]
rounds: 4
perSuite:
  LossRecoveryBenchmark.offered:
    impair: loss=1%:delay=10ms:rate=100mbit:queue=256k
  goodput:
    impair:
      - delay=10ms:rate=100mbit:queue=256k
      - loss=1%:delay=10ms:rate=100mbit:queue=256k
      - loss=5%:delay=10ms:rate=100mbit:queue=256k
