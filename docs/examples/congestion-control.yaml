# How much goodput does each of TCP's congestion control algorithms keep at 1% loss?
suites: throughput
transports: tcp-nio
sizes: 8KiB
impair: loss=1%:delay=10ms:rate=100mbit:queue=256k
rounds: 5
jmh: -p congestion=reno,cubic,bbr
