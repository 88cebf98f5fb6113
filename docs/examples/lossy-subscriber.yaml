# What does one subscriber behind a lossy path with 10 ms RTT do to the others?
suites: fanout
transports: [tcp-nio, 'aeron-udp?group=mdc', 'aeron-udp?group=multicast', 'aeron-udp?group=multicast&fc=max']
rates: 1k
impair: [delay=5ms, 'loss=5%:delay=5ms']
rounds: 2
jmh: -r 5s -p subscribers=4 -p impaired=one
