<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>2.6.11</version>
    <relativePath/>
  </parent>

  <groupId>io.highwater</groupId>
  <artifactId>eventuate-cdc</artifactId>
  <version>1</version>
  <description>Eventuate's CDC service, assembled from its libraries, because its own artifact does not resolve</description>

  <properties>
    <java.version>17</java.version>
    <kafka.version>2.3.0</kafka.version>
    <postgresql.version>42.7.11</postgresql.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.eventuate.cdc</groupId>
      <artifactId>eventuate-tram-cdc-connector</artifactId>
      <version>0.16.0.RELEASE</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>eventuate-cdc</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
