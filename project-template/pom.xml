<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <groupId>com.example.myproject</groupId>
  <artifactId>my-project-parent</artifactId>
  <packaging>pom</packaging>
  <name>Highwater :: project-template</name>
  <description>Builds and checks the modules of a new project, which gets generator/root/pom.xml.template instead</description>

  <modules>
    <module>contracts</module>
    <module>meetings</module>
    <module>venue</module>
  </modules>

  <!-- The generator copies these dependencies into a new project's POM. -->
  <dependencies>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>highwater-test-kit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>platform-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
