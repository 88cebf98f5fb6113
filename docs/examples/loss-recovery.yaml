# How do TCP, Aeron, QUIC and the ARQ protocols recover from one planted loss, at 1,000 msg/s and 20 ms RTT?
suites: [recovery]
transports: [tcp-nio, aeron-udp, quic, 'quic?streams=32', arq-go-back-n, arq-selective, arq-nak, arq-fec]
