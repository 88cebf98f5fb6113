<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>linux-x86_64</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>fizeau-${project.version}</baseDirectory>
  <files>
    <file>
      <source>../results/target/duckdb/libduckdb_java.so_linux_amd64</source>
      <outputDirectory>lib</outputDirectory>
    </file>
  </files>
  <componentDescriptors>
    <componentDescriptor>archive.xml</componentDescriptor>
  </componentDescriptors>
</assembly>
