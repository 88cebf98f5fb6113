# Is the working tree slower than the last commit? `build` takes a git revision or a benchmarks.jar.
# For two versions of your own transport, set `plugin` in each variant instead.
suites: [roundtrip, throughput]
transports: tcp-nio
failOnRegression: true
variants:
  old: {build: HEAD}
  new: {}
