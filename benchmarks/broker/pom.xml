<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>broker-node</artifactId>
    <version>${revision}</version>
    <relativePath>../../broker-node/pom.xml</relativePath>
  </parent>

  <artifactId>broker-benchmarks</artifactId>
  <name>Highwater :: Benchmarks :: Broker</name>
  <description>The packaged broker beside Apache Kafka, in the same run on the same machine</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.spec.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>apache-kafka-testing</artifactId>
    </dependency>

    <!-- Makes Maven build the runnable jar first. -->
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>broker-server</artifactId>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <broker.jar>${project.basedir}/../../broker-node/server/target/broker-server.jar</broker.jar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
