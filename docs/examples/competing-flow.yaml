# What does a transport leave to a TCP flow on the same bottleneck? The link and its queue hold 100 kB together.
suites: [competing]
transports:
  - tcp-nio
  - aeron-udp # Fizeau sizes the window from the link
  - aeron-udp?windowBytes=128k # Aeron's own default
  - aeron-udp?windowBytes=128k&cc=cubic
  - quic
impair:
  - delay=10ms:rate=20mbit:queue=50k
  - loss=1%:delay=10ms:rate=20mbit:queue=50k
