# Loopback TCP sends a 4 KiB response in one segment. How does Aeron compare if it needs only one datagram too?
suites: roundtrip
sizes: 200/4KiB
transports:
  - netty
  - aeron-udp?mtu=8192
baseline: netty
rounds: 5
