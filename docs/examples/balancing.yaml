# Which load-balancing policy has the lowest response time?
suites: balancing
transports: tcp-nio
rounds: 4
jmh: -p load=0.5,0.9
