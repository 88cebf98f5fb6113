# Which transport should Raft use on a lossy network? The loss applies to the client's and the nodes' packets.
suites: ConsensusBenchmark.commit
transports:
  - tcp-nio+raft
  - aeron-udp+raft
  - udp+raft
  - arq-selective+raft
baseline: udp+raft
impair:
  - delay=5ms
  - loss=1%:delay=5ms
  - loss=5%:delay=5ms
rounds: 4
jmh: -wi 1 -w 2s -r 6s
