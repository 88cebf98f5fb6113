# What do encoding and decoding add to a TCP round trip?
suites: codecs
transports: tcp-nio
rounds: 6
