# The defaults of this study in the preset standard.
perSuite:
  ConnectionBenchmark.echoed:
    jmh: -p connections=1,100,1000,10000
