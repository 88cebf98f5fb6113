# How available is each protocol during a partition? All use UDP, because TCP turns a one-way partition into a full one.
suites: failover
transports:
  - udp+raft
  - udp+multi-paxos
  - udp+microraft
  - aeron-udp+aeron-cluster
sizes: 32 # MicroRaft has one datagram in flight per follower, which must hold enough commands
baseline: udp+raft
rounds: 4
jmh: -r 1s -p faultTime=2s -p fault=leader-isolated,leader-inbound-cut,follower-inbound-cut,partial-partition
