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
  <name>Highwater :: Benchmarks :: Sagas</name>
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
</project>
