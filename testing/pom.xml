<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- The testing modules are published like the libraries. -->
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>libs</artifactId>
    <version>${revision}</version>
    <relativePath>../libs/pom.xml</relativePath>
  </parent>

  <artifactId>testing</artifactId>
  <packaging>pom</packaging>
  <name>Highwater :: Test Support</name>
  <description>Brokers, relays and servers for tests</description>

  <modules>
    <module>apache-kafka-testing</module>
    <module>highwater-testcontainers</module>
    <module>platform-testing</module>
    <module>reserved-ports</module>
    <module>test-kit</module>
  </modules>
</project>
