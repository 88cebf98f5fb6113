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

  <artifactId>fizeau-example-kcp</artifactId>
  <name>Fizeau example kcp</name>

  <properties>
    <!-- java-Kcp uses Netty's buffers. -->
    <netty.allowed>true</netty.allowed>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.github.l42111996</groupId>
      <artifactId>kcp-base</artifactId>
      <version>1.6</version>
    </dependency>
  </dependencies>
</project>
