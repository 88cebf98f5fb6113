# What do encoding and decoding add to a TCP round trip?
# The code is in bench/studies/payload.
suites: codecs
transports: tcp-nio
rounds: 6
