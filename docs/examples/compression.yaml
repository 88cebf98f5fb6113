# Below which bandwidth does compression increase goodput?
# The code is in bench/studies/payload.
suites: compression
transports: [tcp-nio+lz4, tcp-nio+zstd, tcp-nio+deflate]
rounds: 5
jmh: -p data=text,ticks
