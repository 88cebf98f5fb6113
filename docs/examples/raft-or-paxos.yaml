# What do a commit and pipelined commits cost with Raft and with Multi-Paxos?
suites: consensus
