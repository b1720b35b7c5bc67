<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>broker-node</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>broker-benchmarks</artifactId>
  <name>Highwater :: Broker :: Benchmarks</name>
  <description>The packaged broker beside Apache Kafka, in the same run on the same machine</description>

  <properties>
    <!-- The main class to run; the README lists them. -->
    <benchmark>Comparison</benchmark>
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
            <broker.jar>${project.basedir}/../server/target/broker-server.jar</broker.jar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A profile, because it takes minutes and needs an idle machine. -->
    <profile>
      <id>benchmarks</id>
      <properties>
        <benchmark.rounds>3</benchmark.rounds>
        <benchmark.records>300000</benchmark.records>
        <benchmark.arguments>${benchmark.rounds} ${benchmark.records}</benchmark.arguments>
        <benchmark.options/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>compare</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.executable}</executable>
                  <commandlineArgs>-cp %classpath "-Dbroker.jar=${project.basedir}/../server/target/broker-server.jar" ${benchmark.options} io.highwater.broker.benchmarks.${benchmark} ${benchmark.arguments}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
