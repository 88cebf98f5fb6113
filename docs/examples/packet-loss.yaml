# What does random loss do to goodput on a 100 Mbit/s link with 20 ms RTT?
suites: [throughput]
transports: [tcp-nio, aeron-udp]
rounds: 4
sizes: 8KiB
impair:
  - delay=10ms:rate=100mbit:queue=256k
  - loss=1%:delay=10ms:rate=100mbit:queue=256k
  - loss=5%:delay=10ms:rate=100mbit:queue=256k
