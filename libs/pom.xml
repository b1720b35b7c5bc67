<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>libs</artifactId>
  <packaging>pom</packaging>
  <name>Highwater :: Libraries</name>
  <description>The outbox, listener and saga libraries, and what services share</description>

  <modules>
    <module>bom</module>
    <module>kafka-access</module>
    <module>platform-commons</module>
    <module>trace-export</module>
    <module>listeners</module>
    <module>message-type</module>
    <module>outbox</module>
    <module>outbox-router</module>
    <module>outbox-starter</module>
    <module>rest-access</module>
    <module>saga</module>
    <module>saga-participant</module>
    <module>service-catalog</module>
    <module>service-defaults</module>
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

  <profiles>
    <!-- Without tests, the libraries build without the broker. -->
    <profile>
      <id>test-servers</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.highwater</groupId>
          <artifactId>platform-testing</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
