# How slow are the first messages after a deployment, and does the first compiler tier alone help?
suites: coldstart
transports: [tcp-nio, tls-nio]
jmh: -p limit=15s
variants:
  default: {}
  c1: {jvmArgs: -XX:TieredStopAtLevel=1}
