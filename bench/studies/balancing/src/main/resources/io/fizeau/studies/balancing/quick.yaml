# The defaults of this study in the preset quick.
perSuite:
  balancing: {jmh: -r 5s}
  caching: {jmh: -r 5s}
