# The default preset of a run that selects anything. It also supplies whatever another preset omits.
# To change it, copy it and use --preset FILE. See docs/experiments.md#presets.
suites: [roundtrip, openloop, throughput]
impairedSuites: [roundtrip, openloop, throughput, blackout] # the suites of a run with --impair
rounds: 6 # a verdict needs at least 4
warmup: 1s # the adaptive warm-up adds up to ten times this
jmh: -r 1s
timeLimit: 10m # for the additional rounds of a run with variants or --precision

# What is not set here comes from the quick.yaml of a study, or else from the benchmark's @Param annotations.
perSuite:
  roundtrip: {transports: &transports [tcp-nio, aeron-udp, aeron-ipc], sizes: 32}
  openloop: {transports: *transports, sizes: 32, rounds: 4} # in any preset, its forks add up to at least 30 s
  throughput:
    transports: *transports
    sizes: 32
    jmh: -r 2s -p sends=batched # host stalls affect mean throughput more than median latency
  coldstart: {rounds: 4, jmh: -wi 0 -r 100ms} # it measures before JMH's first iteration
  security:
    rounds: 4
    warmup: 4s # most of the JDK's TLS code is not yet compiled after one second

  # A long link lengthens the times of a preset: see docs/links.md#durations.
  recovery: # stop-and-wait cannot sustain the rate
    transports: [tcp-nio, aeron-udp, arq-go-back-n, arq-selective, arq-nak, arq-fec]
    # A row is invalid if the emulator lags by 10% of the delay, and CPU steal time has caused lags of 0.6 ms.
    impair: delay=10ms
    rounds: 4
    jmh: -w 100ms -r 1s # -w turns off the adaptive warm-up
    perLink: # the first of these link emulators that this host has
      tun: {}
      udp-proxy: {transports: [aeron-udp, arq-go-back-n, arq-selective, arq-nak, arq-fec]}
  competing:
    transports: [tcp-nio, aeron-udp, 'aeron-udp?windowBytes=128k', 'aeron-udp?windowBytes=128k&cc=cubic']
    impair: delay=10ms:rate=20mbit:queue=50k # the queue holds one bandwidth-delay product
    rounds: 4
    jmh: -w 2s -r 8s
  blackout:
    transports: [tcp-nio, aeron-udp]
    impair: delay=10ms
    rounds: 4
    jmh: -r 5s
