# What do a commit and pipelined commits cost with Raft and with Multi-Paxos?
# The code is in bench/studies/consensus.
suites: consensus
