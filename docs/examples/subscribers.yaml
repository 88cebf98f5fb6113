# What does one more subscriber cost?
suites: fanout
rounds: 3
jmh: -r 2s -p subscribers=1,4,16
