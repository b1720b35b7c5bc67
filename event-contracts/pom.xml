<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Other services compile against the shop's messages, so they are published like a library. -->
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>libs</artifactId>
    <version>${revision}</version>
    <relativePath>../libs/pom.xml</relativePath>
  </parent>

  <artifactId>event-contracts</artifactId>
  <name>Highwater :: Event Contracts</name>
  <description>The shop's events and commands as records, one package per owning service</description>

  <dependencies>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>message-type</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <!-- Only the package io.highwater.ledger needs this dependency. -->
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
