# Is io_uring faster than epoll here? Both run under Netty, once spinning and once blocking.
suites: roundtrip
sizes: 256
transports:
  - netty?io=epoll
  - netty?io=uring
  - netty?io=epoll&wait=select
  - netty?io=uring&wait=select
baseline: netty?io=epoll
rounds: 5
