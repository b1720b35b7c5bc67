<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>saga-benchmarks</artifactId>
  <name>Highwater :: Saga :: Benchmarks</name>
  <description>One saga on Highwater, on Eventuate Tram and without an engine</description>

  <properties>
    <eventuate.sagas.version>0.25.0.RELEASE</eventuate.sagas.version>
    <eventuate.tram.version>0.36.0.RELEASE</eventuate.tram.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>outbox-benchmarks</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-saga</artifactId>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-saga-participant</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.eventuate.tram.sagas</groupId>
      <artifactId>eventuate-tram-sagas-spring-orchestration-simple-dsl</artifactId>
      <version>${eventuate.sagas.version}</version>
    </dependency>
    <dependency>
      <groupId>io.eventuate.tram.sagas</groupId>
      <artifactId>eventuate-tram-sagas-spring-participant</artifactId>
      <version>${eventuate.sagas.version}</version>
    </dependency>
    <dependency>
      <groupId>io.eventuate.tram.core</groupId>
      <artifactId>eventuate-tram-spring-jdbc-kafka</artifactId>
      <version>${eventuate.tram.version}</version>
    </dependency>
  </dependencies>

  <profiles>
    <!-- A profile, because it takes minutes and needs an idle machine. Other builds only compile this module. -->
    <profile>
      <id>saga-benchmark</id>
      <properties>
        <benchmark.arguments>3</benchmark.arguments>
        <benchmark.options/>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>postgresql</artifactId>
        </dependency>
        <!-- Makes Maven build the runnable jar first. -->
        <dependency>
          <groupId>io.highwater</groupId>
          <artifactId>outbox-relay</artifactId>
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
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <!-- Builds the CDC service separately, because the parent's Spring versions are too new for it. -->
              <execution>
                <id>eventuate-cdc</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${maven.home}/bin/mvn</executable>
                  <commandlineArgs>-q -B -f eventuate-cdc package</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>compare</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.executable}</executable>
                  <commandlineArgs>-cp %classpath -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dbroker.jar=../../broker-node/server/target/broker-server.jar ${benchmark.options} io.highwater.saga.benchmarks.SagaComparison ${benchmark.arguments}</commandlineArgs>
                  <environmentVariables>
                    <!-- Eventuate's ids contain a MAC address, and a machine with only loopback has none. -->
                    <EVENTUATE_MAC_ADDRESS>1</EVENTUATE_MAC_ADDRESS>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
