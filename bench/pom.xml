<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.fizeau</groupId>
    <artifactId>fizeau-parent</artifactId>
    <version>1.0.0</version>
  </parent>

  <artifactId>fizeau-bench</artifactId>
  <name>Fizeau bench</name>
  <description>The command line, the coordinator and the engine. Its jar bundles the suites.</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Forks on JDK 17 load the plug-ins and benchmarks of the tests. -->
    <maven.compiler.testRelease>17</maven.compiler.testRelease>
    <!-- Selects no garbage collector: forks inherit these options, and variants select their own. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- Above the default, because the multi-host tests are idle most of the time. -->
    <test.forks>3</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-transports</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-bench-fork</artifactId>
    </dependency>
    <!-- Tables and statistics at the end of a run. DuckDB would triple the size of the jar; only results.jar has it. -->
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-results</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.duckdb</groupId>
          <artifactId>duckdb_jdbc</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-generator-annprocess</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- These only order the build: the launcher, the release and the tests need the plug-ins. They add nothing to a class path. -->
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-plugin-netty</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fizeau</groupId>
      <artifactId>fizeau-plugin-aeron-cluster</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The compiler warns about the annotations of the studies' classes without it. -->
    <dependency>
      <groupId>com.google.auto.service</groupId>
      <artifactId>auto-service-annotations</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../config/presets</directory>
        <targetPath>io/fizeau/bench/coordinator/experiment/presets</targetPath>
      </resource>
      <!-- For `fizeau new`: the project templates, the SPI sources and the Maven wrapper. -->
      <resource>
        <directory>src/main/project</directory>
        <targetPath>io/fizeau/bench/project</targetPath>
      </resource>
      <resource>
        <directory>../core/src/main/java</directory>
        <targetPath>io/fizeau/bench/project/sources</targetPath>
      </resource>
      <resource>
        <directory>..</directory>
        <includes>
          <include>mvnw</include>
          <include>.mvn/wrapper/maven-wrapper.properties</include>
        </includes>
        <targetPath>io/fizeau/bench/project/common</targetPath>
      </resource>
    </resources>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>validation/src/test/resources</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-sources</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>studies/balancing/src/test/java</source>
                <source>studies/consensus/src/test/java</source>
                <source>studies/payload/src/test/java</source>
                <source>studies/scale/src/test/java</source>
                <source>validation/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Declared explicitly, because javac 23 and later do not discover processors on the class path. -->
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- These tests check correctness, not speed, so a concurrent JMH run must not fail them. -->
            <jmh.ignoreLock>true</jmh.ignoreLock>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- target/benchmarks.jar -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <finalName>benchmarks</finalName>
          <transformers combine.children="append">
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>io.fizeau.bench.coordinator.plain.BenchmarksMain</mainClass>
              <manifestEntries>
                <Multi-Release>true</Multi-Release>
                <!-- These apply to `java -jar`. JMH forks take their options from the benchmarks. -->
                <Add-Opens>java.base/jdk.internal.misc</Add-Opens>
                <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              </manifestEntries>
            </transformer>
          </transformers>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `./mvnw -Dfast -Prelease package` builds target/fizeau-VERSION-PLATFORM.tar.gz, which needs only a Java runtime. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>licenses</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${basedir}/src/release/collect-licenses</executable>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>release</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
                <configuration>
                  <finalName>fizeau-${project.version}</finalName>
                  <attach>false</attach>
                  <tarLongFileMode>gnu</tarLongFileMode>
                  <descriptors>
                    <descriptor>src/release/linux-x86_64.xml</descriptor>
                    <descriptor>src/release/linux-aarch64.xml</descriptor>
                    <descriptor>src/release/macos.xml</descriptor>
                  </descriptors>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
