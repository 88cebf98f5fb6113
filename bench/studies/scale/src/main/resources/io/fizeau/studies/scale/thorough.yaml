# The defaults of this study in the preset thorough.
perSuite:
  ConnectionBenchmark.echoed:
    jmh: -p connections=1,100,1000,10000
