# Does a commit take one fsync time, whatever the size of the cluster?
suites: ConsensusBenchmark.commit
transports: tcp-nio+raft
rounds: 4
jmh: -wi 1 -w 10s -p fsync=20ms -p nodes=3,5,7
