# The default run: latency and throughput on loopback, and loss recovery over one impaired link.
# To change it, copy it and use --profile FILE. What it omits comes from quick.yaml.
suites: [roundtrip, throughput, LossRecoveryBenchmark.offered]
transports: [tcp-nio, tcp-blocking, aeron-udp, aeron-ipc]
rounds: 4
warmup: 600ms
jmh: -r 600ms

perSuite:
  roundtrip:
    rounds: 5 # TCP and Aeron differ least here
  LossRecoveryBenchmark.offered:
    transports: [tcp-nio, tcp-blocking, aeron-udp]
    # A row is invalid if the emulator lags by 10% of the delay, and CPU steal time has caused lags of 0.6 ms.
    impair: loss=1%:delay=10ms
    rates: 1k # 2,000 messages and about 40 losses in each fork
    jmh: -w 600ms -r 2s # -w turns off the adaptive warm-up
    perLink: # the first link emulator that this host has
      tun: {}
      nft: {impair: loss=1%} # cannot delay packets
      udp-proxy: {transports: arq-selective} # carries neither TCP nor Aeron
