# Which of three MTUs, idle strategies and term lengths is best, and which option matters at all?
suites: roundtrip
transports: aeron-udp
sizes: 1KiB
jmh: -p mtu=1408,4096,8192 -p idle=spin,yield,sleep -p termLength=1m,4m,16m
