# What is the tail latency of a steady 6.6 Mbit/s at 1% loss and 10 ms RTT?
# That is about half of the goodput that CUBIC reaches on this link.
suites: [openloop]
transports: [aeron-udp, tcp-nio, quic]
baseline: aeron-udp
sizes: 1KiB
rates: 800
impair: loss=1%:delay=5ms:rate=100mbit:queue=256k
rounds: 6
