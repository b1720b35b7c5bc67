<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>warm-compiler</artifactId>
  <name>Highwater :: Build :: Compiler</name>
  <description>Lets maven-compiler-plugin compile all modules in one JVM of the toolchain's JDK</description>

  <properties>
    <!-- It runs inside Maven. -->
    <java.release>17</java.release>
    <!-- A project elsewhere that has the root POM as its parent needs it. -->
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.codehaus.plexus</groupId>
      <artifactId>plexus-compiler-javac</artifactId>
      <!-- That of maven-compiler-plugin. -->
      <version>2.17.0</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
