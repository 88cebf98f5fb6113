# What does one subscriber at a tenth of the rate do to the others?
suites: fanout
transports:
  - tcp-nio
  - tcp-nio?receiveBuffer=128k
  - aeron-udp?group=multicast
  - aeron-udp?group=multicast&fc=max
rates: 5k
rounds: 2
jmh: -p subscribers=4 -p slowSubscriber=500
