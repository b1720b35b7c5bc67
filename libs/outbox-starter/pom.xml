<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>libs</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>outbox-spring-boot-starter</artifactId>
  <name>Highwater :: Outbox Starter</name>
  <description>Outbox, listeners, saga participant and service defaults as one dependency</description>

  <dependencies>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-outbox</artifactId>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-listeners</artifactId>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-saga-participant</artifactId>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-service-defaults</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-jdbc-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
