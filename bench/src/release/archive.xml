<?xml version="1.0" encoding="UTF-8"?>
<!-- The release archive: the launcher, both jars and the plug-ins in lib, and the documentation. It needs only a Java 17 runtime. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>release</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>fizeau-${project.version}</baseDirectory>
  <files>
    <file>
      <source>../fizeau</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>target/benchmarks.jar</source>
      <outputDirectory>lib</outputDirectory>
    </file>
    <file>
      <source>../results/target/results.jar</source>
      <outputDirectory>lib</outputDirectory>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>../transports/plugins/netty/target/plugin</directory>
      <outputDirectory>lib/plugins/netty</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>..</directory>
      <outputDirectory/>
      <includes>
        <include>LICENSE</include>
        <include>*.md</include>
        <include>config/jvm-options</include>
        <include>docs/**</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
