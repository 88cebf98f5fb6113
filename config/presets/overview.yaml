# The default run: latency and throughput on loopback, and the recovery from planted losses.
# To change it, copy it and use --preset FILE. What it omits comes from quick.yaml.
suites: [roundtrip, throughput, recovery]
transports: [tcp-nio, tcp-blocking, aeron-udp, aeron-ipc]
rounds: 4
timeLimit: 150s # for the additional rounds of a run with variants
warmup: 600ms
jmh: -r 600ms

perSuite:
  throughput: {jmh: -r 1500ms} # the rate of a slice varies more than its median, and late compilations weigh less
  recovery:
    transports: [tcp-nio, aeron-udp] # tcp-blocking has the same kernel TCP
    jmh: -w 100ms -r 600ms -p pattern=gap,tail
    perLink: # the first of these link emulators that this host has
      tun: {}
      udp-proxy: {transports: [aeron-udp, arq-selective]} # carries no TCP
