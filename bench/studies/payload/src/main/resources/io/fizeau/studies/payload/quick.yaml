# The defaults of this study in the preset quick.
perSuite:
  compression:
    impair: rate=10gbit # the benchmark lowers the rate until it finds the break-even
    rounds: 4
