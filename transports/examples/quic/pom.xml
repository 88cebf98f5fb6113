<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.fizeau</groupId>
    <artifactId>fizeau-examples</artifactId>
    <version>1.0.0</version>
  </parent>

  <artifactId>fizeau-example-quic</artifactId>
  <name>Fizeau example quic</name>

  <dependencies>
    <!-- For KeyDirectory. -->
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-transports</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>tech.kwik</groupId>
      <artifactId>kwik</artifactId>
      <version>0.10.8</version>
    </dependency>
    <dependency>
      <groupId>tech.kwik</groupId>
      <artifactId>agent15</artifactId>
      <version>3.1</version>
    </dependency>
  </dependencies>
</project>
