# For ./fizeau sweep: which rate do TCP and Aeron sustain?
transports: [tcp-nio, aeron-udp]
from: 16k
precision: 20%
