<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.example.myproject</groupId>
    <artifactId>my-project-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>contracts</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>message-type</artifactId>
    </dependency>
    <!-- ContractsTest describes the messages as the outbox writes them. -->
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-outbox</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
