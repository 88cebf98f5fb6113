<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.fizeau</groupId>
  <artifactId>fizeau-parent</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>
  <name>Fizeau</name>
  <description>A JMH benchmark harness for message transports.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- This file manages the versions and the checks. A module's pom declares only what that module needs. -->
  <modules>
    <module>core</module>
    <module>core/tck</module>
    <module>transports</module>
    <module>transports/plugins/netty</module>
    <module>transports/plugins/aeron-cluster</module>
    <module>results/format</module>
    <module>results</module>
    <module>bench/fork</module>
    <module>bench</module>
  </modules>

  <properties>
    <!-- With invokedynamic, each concatenation would generate classes while a fork starts, and keep its JIT compilers busy. -->
    <string.concat>-XDstringConcat=inline</string.concat>
    <!-- Most modules run in the JVM under test, and `java: 17` compares that JDK with a newer one. results and bench use 25. -->
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed timestamp makes the build reproducible. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Only two plug-ins may use Netty. -->
    <netty.allowed>false</netty.allowed>
    <!-- The profile jcstress-sources overrides this in modules that have stress tests. -->
    <jcstress.skip>true</jcstress.skip>
    <jcstress.args>-m quick</jcstress.args>
    <!-- Agrona accesses jdk.internal.misc, and JNA makes native calls. -->
    <test.jvm.args>-Dfizeau.tck.strict=true --add-opens java.base/jdk.internal.misc=ALL-UNNAMED --enable-native-access=ALL-UNNAMED</test.jvm.args>
    <!--
      JIT options for test JVMs and their child JVMs. These run for seconds, so only very hot code is worth compiling
      with C2. Ciphers are the exception, because only C2 has their intrinsics. Modules whose tests are not CPU-bound
      disable C2.
    -->
    <test.jit>-XX:+UseSerialGC -XX:Tier4InvocationThreshold=1000000 -XX:Tier4MinInvocationThreshold=120000 -XX:Tier4CompileThreshold=3000000 -XX:Tier4BackEdgeThreshold=8000000 -XX:CompileCommand=quiet -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01</test.jit>
    <!--
      The number of JVMs that run test classes in parallel. Tests cannot run in parallel within one JVM, because the
      TCK counts the threads and file descriptors of its process. The default is two, because each busy-spinning
      transport occupies a CPU.
    -->
    <test.forks>2</test.forks>
    <!-- JUnit tag expressions that select the tests. CONTRIBUTING.md explains the tags. -->
    <test.tags.ci>!(release | known-answer | hosts | alone) &amp; (essential | !tck | !ci)</test.tags.ci>
    <test.tags.verify>${test.tags.ci} &amp; !ci &amp; (essential | !tck)</test.tags.verify>
    <test.tags>${test.tags.verify}</test.tags>
    <test.tags.surefire>${test.tags}</test.tags.surefire>

    <!-- Versions that are used more than once, or recorded in the run manifest. -->
    <protobuf.version>4.37.1</protobuf.version>
    <jmh.version>1.37</jmh.version>
    <aeron.version>1.54.4</aeron.version>
    <agrona.version>2.7.2</agrona.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <async-profiler.version>4.6</async-profiler.version>
    <jna.version>5.19.1</jna.version>
    <picocli.version>4.7.7</picocli.version>
    <jackson.version>3.3.0</jackson.version>
    <jcstress.version>0.16</jcstress.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <errorprone.version>2.54.0</errorprone.version>
    <auto-service.version>1.1.1</auto-service.version>
    <nullaway.version>0.14.4</nullaway.version>
    <surefire.version>3.7.0</surefire.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.fizeau</groupId>
        <artifactId>fizeau-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fizeau</groupId>
        <artifactId>fizeau-tck</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fizeau</groupId>
        <artifactId>fizeau-transports</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fizeau</groupId>
        <artifactId>fizeau-results</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fizeau</groupId>
        <artifactId>fizeau-results-format</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fizeau</groupId>
        <artifactId>fizeau-bench-fork</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!-- Benchmarks -->
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <!-- The charts of report.html: JavaScript and a style sheet, read from the class path. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>1.6.30</version>
      </dependency>

      <!-- Transports. This entry overrides the older Agrona version that Aeron depends on. -->
      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aeron</groupId>
        <artifactId>aeron-client</artifactId>
        <version>${aeron.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aeron</groupId>
        <artifactId>aeron-driver</artifactId>
        <version>${aeron.version}</version>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${jna.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.profiler</groupId>
        <artifactId>async-profiler</artifactId>
        <version>${async-profiler.version}</version>
      </dependency>

      <!-- MicroRaft uses SLF4J, which warns on stderr if it has no provider. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>2.0.20</version>
      </dependency>

      <!-- Compression. The old Maven coordinates of LZ4 relocate to these. -->
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>1.17.1</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>1.6.0-3</version>
      </dependency>

      <!-- Codecs. -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.esotericsoftware</groupId>
        <artifactId>kryo</artifactId>
        <version>5.7.1</version>
      </dependency>

      <!-- The cache of CachingBenchmark. -->
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>3.3.1</version>
      </dependency>

      <!-- A third-party Raft implementation, for comparison with Fizeau's own. -->
      <dependency>
        <groupId>io.microraft</groupId>
        <artifactId>microraft</artifactId>
        <version>0.9</version>
        <exclusions>
          <!-- A build plugin that MicroRaft declares as a dependency by mistake. -->
          <exclusion>
            <groupId>net.ju-n.maven.plugins</groupId>
            <artifactId>checksum-maven-plugin</artifactId>
          </exclusion>
          <!-- slf4j-nop depends on a newer version. -->
          <exclusion>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <!-- TLS with BoringSSL, selected by provider=conscrypt. -->
      <dependency>
        <groupId>org.conscrypt</groupId>
        <artifactId>conscrypt-openjdk-uber</artifactId>
        <version>2.10.0</version>
      </dependency>

      <!-- Command line, files, statistics -->
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- Writes CSV, and reads users' CSV files, whose separator and encoding it detects. -->
      <dependency>
        <groupId>com.univocity</groupId>
        <artifactId>univocity-parsers</artifactId>
        <version>2.9.1</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>2.7</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-inference</artifactId>
        <version>1.2</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-distribution</artifactId>
        <version>1.3</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-descriptive</artifactId>
        <version>1.2</version>
      </dependency>
      <!-- The three artifacts above depend on two versions of commons-numbers. The BOM aligns them. -->
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-numbers-bom</artifactId>
        <version>1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.duckdb</groupId>
        <artifactId>duckdb_jdbc</artifactId>
        <!-- Version 2 has no library for Intel Macs. -->
        <version>1.5.6.0</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>

      <!-- Compiler plugins: the annotation processor paths use these versions. -->
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_core</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.auto.service</groupId>
        <artifactId>auto-service</artifactId>
        <version>${auto-service.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.auto.service</groupId>
        <artifactId>auto-service-annotations</artifactId>
        <version>${auto-service.version}</version>
      </dependency>
      <dependency>
        <groupId>com.uber.nullaway</groupId>
        <artifactId>nullaway</artifactId>
        <version>${nullaway.version}</version>
      </dependency>

      <!-- Tests -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>6.1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>3.27.7</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>1.5.1</version>
      </dependency>
      <!-- Apache's Parquet reader, with the Hadoop classes that it needs. -->
      <dependency>
        <groupId>blue.strategic.parquet</groupId>
        <artifactId>parquet-floor</artifactId>
        <version>2.5</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>4.4.1</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jcstress</groupId>
        <artifactId>jcstress-core</artifactId>
        <version>${jcstress.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <!-- Pins the plugins of the default lifecycle, whose versions otherwise depend on the Maven version. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>${string.concat}</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <environmentVariables>
              <JAVA_TOOL_OPTIONS>${test.jit}</JAVA_TOOL_OPTIONS>
              <FIZEAU_KEYS>${project.build.directory}/test-keys</FIZEAU_KEYS>
              <FIZEAU_AERON_FALLBACK_DIR>${java.io.tmpdir}</FIZEAU_AERON_FALLBACK_DIR>
            </environmentVariables>
            <forkCount>${test.forks}</forkCount>
            <groups>${test.tags.surefire}</groups>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <environmentVariables>
              <JAVA_TOOL_OPTIONS>${test.jit}</JAVA_TOOL_OPTIONS>
              <FIZEAU_KEYS>${project.build.directory}/test-keys</FIZEAU_KEYS>
              <FIZEAU_AERON_FALLBACK_DIR>${java.io.tmpdir}</FIZEAU_AERON_FALLBACK_DIR>
            </environmentVariables>
            <forkCount>${test.forks}</forkCount>
            <!-- Prevents the slowest test classes of bench, the suite tests, from starting last. -->
            <runOrder>reversealphabetical</runOrder>
            <trimStackTrace>false</trimStackTrace>
            <!-- Tests the classes, because the packaged artifact of bench and results is a shaded jar. -->
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-wrapper-plugin</artifactId>
          <version>3.3.4</version>
          <configuration>
            <distributionType>only-script</distributionType>
            <mavenVersion>3.10.3</mavenVersion>
          </configuration>
        </plugin>

        <!-- Builds an executable jar. Each module sets the main class and the jar name. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>runnable</id>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
            </execution>
          </executions>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <!-- The signatures of the original jars are invalid for the shaded jar. -->
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.DSA</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                  <exclude>module-info.class</exclude>
                  <exclude>META-INF/versions/*/module-info.class</exclude>
                  <!-- Per-jar metadata, which would collide. -->
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/versions/*/OSGI-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/maven/**</exclude>
                  <exclude>io/fizeau/**/package-info.class</exclude>
                  <!-- A library's licence would read as that of the whole jar. The release archive has them all. -->
                  <exclude>LICENSE*</exclude>
                  <exclude>THIRD-PARTY</exclude>
                  <exclude>META-INF/LICENSE*</exclude>
                  <exclude>META-INF/AL2.0</exclude>
                  <exclude>META-INF/LGPL2.1</exclude>
                  <!-- Native code is needed only for Linux and macOS, on x86-64 and ARM64. -->
                  <exclude>**/*.dll</exclude>
                  <exclude>%regex[(.*/)?(aix|sunos|[a-z]+bsd)[-/].*[.](so|a)]</exclude>
                  <exclude>%regex[(.*/)?linux[-/](x86|i386|arm|armel|(ppc|mips|loongarch|riscv|s390)[a-z0-9]*)/.*[.]so]</exclude>
                </excludes>
              </filter>
            </filters>
            <transformers>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                <projectName>Fizeau</projectName>
                <addHeader>false</addHeader>
                <encoding>UTF-8</encoding>
                <!-- The default names the Apache Software Foundation and the current year. -->
                <copyright>This jar bundles libraries under their own licences: see licenses/THIRD-PARTY.txt in Fizeau's release archive.</copyright>
              </transformer>
            </transformers>
          </configuration>
        </plugin>

        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>

        <!-- Only in the profile release. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.11.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <executions>
            <execution>
              <goals>
                <goal>jar</goal>
              </goals>
              <configuration>
                <doclint>all,-missing</doclint>
                <legacyMode>true</legacyMode>
                <notimestamp>true</notimestamp>
                <quiet>true</quiet>
                <tags>
                  <tag>
                    <name>implSpec</name>
                    <placement>a</placement>
                    <head>Implementation requirements:</head>
                  </tag>
                  <tag>
                    <name>implNote</name>
                    <placement>a</placement>
                    <head>Implementation note:</head>
                  </tag>
                </tags>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>

        <!-- Only in the profile checks. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>3.6.0</version>
          <dependencies>
            <dependency>
              <groupId>com.puppycrawl.tools</groupId>
              <artifactId>checkstyle</artifactId>
              <version>${checkstyle.version}</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <!-- `-Dfast`: the launcher's build. It skips checks and tests, and does not download their dependencies. -->
    <profile>
      <id>fast</id>
      <activation>
        <property>
          <name>fast</name>
        </property>
      </activation>
      <properties>
        <skipTests>true</skipTests>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>

    <!-- `-Dfast=tests`: compiles without checks and runs the unit tests. -->
    <profile>
      <id>fast-tests</id>
      <activation>
        <property>
          <name>fast</name>
          <value>tests</value>
        </property>
      </activation>
      <properties>
        <skipTests>false</skipTests>
        <maven.test.skip>false</maven.test.skip>
      </properties>
    </profile>

    <!-- `-Pfull`: all tests. -->
    <profile>
      <id>full</id>
      <properties>
        <test.tags>any() | none()</test.tags>
      </properties>
    </profile>

    <!-- A test that `-Dtest` names runs whatever its tags are. Otherwise such a command could pass without running it. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.tags.surefire>any() | none()</test.tags.surefire>
      </properties>
    </profile>

    <!-- `-Pci`: the tests that .ci/run adds to a plain `verify`. -->
    <profile>
      <id>ci</id>
      <properties>
        <test.tags>${test.tags.ci} &amp; !(${test.tags.verify})</test.tags>
      </properties>
    </profile>

    <!-- `-Drelease.tags=EXPRESSION`: those of the remaining tests that match. .ci/release runs them all. -->
    <profile>
      <id>release-tests</id>
      <activation>
        <property>
          <name>release.tags</name>
        </property>
      </activation>
      <properties>
        <test.tags>!(${test.tags.ci}) &amp; (${release.tags})</test.tags>
      </properties>
    </profile>

    <!-- Lists each module's libraries and unpacks their licence files, for bench/src/release/collect-licenses. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>third-party</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>add-third-party</goal>
                </goals>
                <configuration>
                  <force>true</force>
                  <includedScopes>compile,runtime</includedScopes>
                  <excludedGroups>io.fizeau</excludedGroups>
                  <fileTemplate>${maven.multiModuleProjectDirectory}/bench/src/release/libraries.ftl</fileTemplate>
                  <outputDirectory>${project.build.directory}/third-party</outputDirectory>
                  <thirdPartyFilename>libraries</thirdPartyFilename>
                  <failOnMissing>true</failOnMissing>
                  <failOnBlacklist>true</failOnBlacklist>
                  <includedLicenses>Apache-2.0|BSD-2-Clause|BSD-3-Clause|EPL-2.0|GPL-2.0-only WITH Classpath-exception-2.0|MIT</includedLicenses>
                  <licenseMerges>
                    <licenseMerge>Apache-2.0|Apache 2|Apache 2.0|Apache License Version 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                    <licenseMerge>BSD-2-Clause|BSD 2-Clause License</licenseMerge>
                    <licenseMerge>BSD-3-Clause|3-Clause BSD License</licenseMerge>
                    <licenseMerge>CC0-1.0|Public Domain, per Creative Commons CC0</licenseMerge>
                    <licenseMerge>EPL-2.0|Eclipse Public License v2.0</licenseMerge>
                    <licenseMerge>GPL-2.0-only WITH Classpath-exception-2.0|GNU General Public License (GPL), version 2, with the Classpath exception</licenseMerge>
                    <licenseMerge>MIT|MIT License|MIT license|The MIT License</licenseMerge>
                  </licenseMerges>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>third-party</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>unpack-dependencies</goal>
                </goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>io.fizeau</excludeGroupIds>
                  <includes>**/*LICENSE*,**/*NOTICE*,THIRD-PARTY,META-INF/AL2.0,META-INF/LGPL2.1</includes>
                  <useRepositoryLayout>true</useRepositoryLayout>
                  <outputDirectory>${project.build.directory}/third-party</outputDirectory>
                  <markersDirectory>${project.build.directory}/third-party/markers</markersDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The dependency rules, the integration tests and `spotless:apply`. Active unless -Dfast is given. -->
    <profile>
      <id>checks</id>
      <activation>
        <property>
          <name>!fast</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>rules</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[25,)</version>
                    </requireJavaVersion>
                    <requireMavenVersion>
                      <version>[3.10,)</version>
                    </requireMavenVersion>
                    <requirePluginVersions/>
                    <banDuplicatePomDependencyVersions/>
                    <dependencyConvergence/>
                  </rules>
                </configuration>
              </execution>
              <!-- Only the Netty plug-in and the KCP example skip this rule. Each has its own class loader. -->
              <execution>
                <id>netty-free</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <skip>${netty.allowed}</skip>
                  <rules>
                    <bannedDependencies>
                      <searchTransitive>true</searchTransitive>
                      <excludes>
                        <exclude>io.netty</exclude>
                        <exclude>io.netty.*</exclude>
                      </excludes>
                      <message>Fizeau is Netty-free: exclude io.netty or choose another library.</message>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>

          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>overlapping</id>
                <goals>
                  <goal>integration-test</goal>
                </goals>
                <configuration>
                  <groups>(${test.tags}) &amp; !alone</groups>
                </configuration>
              </execution>
              <!-- Timing-sensitive or resource-intensive tests run serially: @Tag("alone"). -->
              <execution>
                <id>alone</id>
                <goals>
                  <goal>integration-test</goal>
                </goals>
                <configuration>
                  <groups>(${test.tags}) &amp; alone</groups>
                  <forkCount>1</forkCount>
                  <!-- A class may have tagged and untagged tests, and therefore two reports. -->
                  <reportNameSuffix>alone</reportNameSuffix>
                </configuration>
              </execution>
              <execution>
                <id>results</id>
                <goals>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>

          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <lineEndings>UNIX</lineEndings>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                  <include>studies/*/src/*/java/**/*.java</include>
                  <include>validation/src/*/java/**/*.java</include>
                </includes>
                <palantirJavaFormat>
                  <version>2.103.0</version>
                </palantirJavaFormat>
              </java>
              <formats>
                <!-- Relative to each module, so no file is read twice. -->
                <format>
                  <includes>
                    <include>pom.xml</include>
                    <include>*.md</include>
                    <include>*.yml</include>
                    <include>config/**/*.xml</include>
                    <include>docs/**/*.md</include>
                    <include>.github/**/*.yml</include>
                    <include>src/**/*.md</include>
                    <include>src/**/*.yml</include>
                  </includes>
                  <trimTrailingWhitespace/>
                  <endWithNewline/>
                </format>
              </formats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- `-Plint`: compiler warnings, Error Prone, NullAway, Checkstyle and the format. .ci/run selects it. -->
    <profile>
      <id>lint</id>
      <properties>
        <!-- `processing` is excluded, because it warns about every annotation that no processor claims. -->
        <lint>-Xlint:all,-processing</lint>
        <!-- Style checks that this code does not follow. -->
        <errorprone.off>-Xep:AnnotateFormatMethod:OFF -Xep:BoxingComparator:OFF -Xep:ExposedPrivateType:OFF -Xep:IfChainToSwitch:OFF -Xep:InlineFormatString:OFF -Xep:ListRemoveAmbiguous:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:ReferenceEquality:OFF -Xep:UnnamedVariable:OFF</errorprone.off>
        <errorprone>-Xplugin:ErrorProne ${errorprone.off} -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.*</errorprone>
      </properties>
      <build>
        <plugins>
          <!-- The compiler would skip the classes of an earlier build, and thus their checks. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>recompile</id>
                <phase>validate</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes>
                        <include>*classes/**</include>
                        <include>generated-*sources/*annotations/**</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>

          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <showWarnings>true</showWarnings>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs>
                    <arg>${lint}</arg>
                    <arg>${string.concat}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <!-- JMH initialises @State classes: it injects the parameters and calls the @Setup methods. -->
                    <arg>${errorprone} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExternalInitAnnotations=org.openjdk.jmh.annotations.State</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs>
                    <arg>${lint}</arg>
                    <arg>${string.concat}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <!-- Tests may pass null on purpose, and initialise fields in setUp. -->
                    <arg>${errorprone} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>

          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <executions>
              <execution>
                <id>style</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <configLocation>${maven.multiModuleProjectDirectory}/config/checkstyle.xml</configLocation>
              <suppressionsLocation>${maven.multiModuleProjectDirectory}/config/checkstyle-suppressions.xml</suppressionsLocation>
              <consoleOutput>true</consoleOutput>
              <violationSeverity>warning</violationSeverity>
              <includeTestSourceDirectory>true</includeTestSourceDirectory>
              <!-- Excludes the sources that annotation processors generate. -->
              <sourceDirectories>
                <sourceDirectory>${project.build.sourceDirectory}</sourceDirectory>
                <sourceDirectory>${project.basedir}/studies</sourceDirectory>
                <sourceDirectory>${project.basedir}/validation/src</sourceDirectory>
              </sourceDirectories>
              <testSourceDirectories>
                <testSourceDirectory>${project.build.testSourceDirectory}</testSourceDirectory>
                <testSourceDirectory>${project.basedir}/src/jcstress/java</testSourceDirectory>
              </testSourceDirectories>
            </configuration>
          </plugin>

          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!--
      `./mvnw -Dfast -Pjcstress verify` compiles and runs the concurrency stress tests in src/jcstress/java of each module that
      has them. -Djcstress.args="-m default -t Name" selects the mode and the tests. Reports are in target/jcstress.
    -->
    <profile>
      <id>jcstress-sources</id>
      <activation>
        <file>
          <exists>${basedir}/src/jcstress/java</exists>
        </file>
      </activation>
      <properties>
        <jcstress.skip>false</jcstress.skip>
      </properties>
    </profile>
    <!-- Example plug-ins that adapt third-party libraries. They are not on Fizeau's class path. -->
    <profile>
      <id>examples</id>
      <modules>
        <module>transports/examples</module>
      </modules>
    </profile>
    <profile>
      <id>jcstress</id>
      <properties>
        <!-- The stress tests are compiled as test sources, also with -Dfast. -->
        <maven.test.skip>false</maven.test.skip>
        <skipTests>true</skipTests>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jcstress</groupId>
          <artifactId>jcstress-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>jcstress-sources</id>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <skipAddTestSource>${jcstress.skip}</skipAddTestSource>
                  <sources>
                    <source>src/jcstress/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <annotationProcessorPaths combine.children="append">
                    <path>
                      <groupId>org.openjdk.jcstress</groupId>
                      <artifactId>jcstress-core</artifactId>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>jcstress</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${jcstress.skip}</skip>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <!-- jcstress writes its results file to the working directory. -->
                  <workingDirectory>${project.build.directory}</workingDirectory>
                  <commandlineArgs>${test.jvm.args} -cp %classpath org.openjdk.jcstress.Main -r jcstress ${jcstress.args}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
