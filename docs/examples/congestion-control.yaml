# How much goodput does each of TCP's congestion control algorithms keep at 1% loss?
suites: goodput
transports: tcp-nio
impair: loss=1%:delay=10ms:rate=100mbit:queue=256k
rounds: 5
jmh: -p congestion=reno,cubic,bbr
