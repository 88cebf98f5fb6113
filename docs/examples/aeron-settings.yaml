# Which Aeron settings suit messages of 4 KiB?
suites: [roundtrip, throughput]
sizes: 4096
variants:
  default: {transport: aeron-udp}
  jumbo: {transport: "aeron-udp?mtu=8192"}
rounds: 6
