# Below which bandwidth does compression increase goodput?
suites: compression
transports: [tcp-nio+lz4, tcp-nio+zstd, tcp-nio+deflate]
rounds: 5
jmh: -p data=text,ticks
