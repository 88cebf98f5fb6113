# How long is a cluster unavailable after kill -9 of its leader, with a short and a long election timeout?
suites: failover
transports:
  - udp+raft
  - udp+multi-paxos
  - udp+microraft
  - aeron-udp+aeron-cluster
sizes: 32 # MicroRaft has one datagram in flight per follower, which must hold enough commands
baseline: udp+raft
rounds: 4
jmh: -r 1s -p fault=leader-killed -p electionTimeout=200ms,1s -p faultTime=3s
