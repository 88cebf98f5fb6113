# A handler waits 5 ms for a database. An event loop, or a thread for each connection?
# With JDK 21 or newer, add tcp-blocking?threads=virtual.
suites: openloop
transports: [tcp-blocking, tcp-nio]
rates: 150
arrivals: poisson
service: sleep:5ms
connections: [16, 1000]
