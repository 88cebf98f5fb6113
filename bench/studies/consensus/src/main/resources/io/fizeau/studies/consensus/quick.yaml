# The defaults of this study in the preset quick.
perSuite:
  consensus: {rounds: 4, jmh: -r 2s}
  failover: {rounds: 4, jmh: -r 4s} # two faults with the default election timeout
