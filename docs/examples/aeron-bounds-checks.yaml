# What does Aeron gain without Agrona's bounds checks, which its own benchmark scripts turn off?
suites: throughput
sizes: 32
transports: [aeron-ipc, aeron-udp]
variants:
  checked: {}
  unchecked: {jvmArgs: -Dagrona.disable.bounds.checks=true}
rounds: 6
