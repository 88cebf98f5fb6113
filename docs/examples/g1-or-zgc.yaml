# G1 or ZGC? Netty's HTTP/2 codec allocates for each message, so the collector matters.
suites: openloop
transports: http2
sizes: 1024
rates: 1k
preset: standard
variants:
  g1: {jvmArgs: -XX:+UseG1GC}
  zgc: {jvmArgs: -XX:+UseZGC}
