# How do Unix domain sockets, shared memory and HTTP compare with TCP on one host?
suites: roundtrip
sizes: 32
transports: [tcp-nio, uds, aeron-ipc, tcp-blocking, "uds?wait=block", http1, http2]
rounds: 6
