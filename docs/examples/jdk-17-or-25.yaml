# JDK 17 or 25? `java` takes the version of an installed JDK, or its path.
suites: [roundtrip, throughput]
transports: [tcp-nio, tls-nio]
variants:
  jdk17: {java: 17}
  jdk25: {java: 25}
