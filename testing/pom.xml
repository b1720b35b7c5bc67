<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>testing</artifactId>
  <packaging>pom</packaging>
  <name>Highwater :: Test Support</name>
  <description>Brokers, relays and servers for tests</description>

  <modules>
    <module>apache-kafka-testing</module>
    <module>highwater-testcontainers</module>
    <module>local-postgres</module>
    <module>platform-testing</module>
    <module>reserved-ports</module>
    <module>test-kit</module>
  </modules>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <!-- A library is published with sources, Javadoc and a POM that needs no parent. -->
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>oss</flattenMode>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <!-- The install plugin is declared again, so that it runs after the three plugins above. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
