# How do loss, delay and TCP's settings affect latency, goodput and the recovery from a blackout?
suites: [openloop, roundtrip, throughput, blackout]
rounds: 4
transports: [tcp-nio, aeron-udp]
perSuite:
  openloop:
    sizes: 256
    rates: 500
    impair:
      - delay=1ms
      - loss=1%:delay=1ms
      - delay=10ms
      - loss=1%:delay=10ms
      - loss=1%:burst=4:delay=10ms
      - loss=5%:delay=10ms
  roundtrip:
    sizes: 256
    impair: [loss=1%:delay=1ms, loss=1%:delay=10ms]
    jmh: -p rtoMin=200ms,5ms
  throughput:
    sizes: 8KiB
    impair:
      - delay=10ms:rate=100mbit:queue=256k
      - loss=0.1%:delay=10ms:rate=100mbit:queue=256k
      - loss=1%:delay=10ms:rate=100mbit:queue=256k
    jmh: -p congestion=reno,cubic,bbr
  blackout:
    jmh: -p congestion=cubic,bbr
