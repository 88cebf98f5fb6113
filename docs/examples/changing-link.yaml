# What does a transport get from a link whose rate changes, and what do large messages do to small ones?
suites: [throughput, openloop]
transports: [tcp-nio, quic, aeron-udp]
rounds: 4
perSuite:
  throughput:
    sizes: 1KiB
    impair: delay=20ms:up.rate=@traces/random-walk.trace:up.queue=256k
    jmh: -r 20s -p congestion=cubic,bbr # one period of the trace
  openloop:
    sizes: 64@99.5%+128KiB/64@0.5%
    rates: 400
    impair: delay=10ms:rate=10mbit:queue=32k
    jmh: -r 20s -p connections=1,per-size
