# What does packet loss do to latency and goodput on a 100 Mbit/s link with 20 ms RTT?
suites: [losses, goodput]
transports: [tcp-nio, aeron-udp]
impair:
  - delay=10ms:rate=100mbit:queue=256k
  - loss=1%:delay=10ms:rate=100mbit:queue=256k
  - loss=5%:delay=10ms:rate=100mbit:queue=256k
rounds: 4
jmh: -r 3s
