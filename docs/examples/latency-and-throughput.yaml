# What do TCP and Aeron cost in a closed loop, in an open loop, and as a one-way stream?
suites: [roundtrip, openloop, throughput]
transports: [tcp-nio, aeron-udp, aeron-ipc]
sizes: 32
rates: 10k
rounds: 5
