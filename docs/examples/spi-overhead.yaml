# What the transport SPI and the load generators cost, compared with hand-written loops.
variants:
  hand-written: {}
  spi:
    jvmArgs: -Dfizeau.throughSpi=true
