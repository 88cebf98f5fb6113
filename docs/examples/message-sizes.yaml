# How do latency and throughput depend on the message size?
suites: [roundtrip, throughput]
transports: [tcp-nio, aeron-udp]
sizes: [32, 1024, 8192]
rounds: 4
