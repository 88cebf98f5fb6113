# The defaults of this study in the preset quick.
perSuite:
  connections: {rounds: 4, jmh: -r 2s}
  ConnectionBenchmark.echoed:
    jmh: -p connections=1,100,1000 # 10,000 connections take too long to open
  fanout: {rounds: 4, jmh: -r 3s}
