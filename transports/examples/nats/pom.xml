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

  <artifactId>fizeau-example-nats</artifactId>
  <name>Fizeau example nats</name>

  <dependencyManagement>
    <dependencies>
      <!-- The release that jnats names, 2.73.13, is missing from some mirrors. Only NKey authentication uses it. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-lts8on</artifactId>
        <version>2.73.12.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.nats</groupId>
      <artifactId>jnats</artifactId>
      <version>2.27.0</version>
    </dependency>
  </dependencies>
</project>
