<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>archives</artifactId>
  <packaging>pom</packaging>
  <name>Highwater :: Build :: Archives</name>
  <description>The platform and the broker, each in an archive that needs only a Java runtime</description>

  <modules>
    <module>broker</module>
    <module>platform</module>
  </modules>

  <properties>
    <checkout>${project.basedir}/../../..</checkout>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.11.0</version>
          <executions>
            <execution>
              <phase>prepare-package</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
            </execution>
          </executions>
          <configuration>
            <acceptPomPackaging>true</acceptPomPackaging>
            <excludedScopes>test</excludedScopes>
            <excludedGroups>io.highwater|com.example</excludedGroups>
            <!-- They have no classes, and Spring Boot does not pack them. -->
            <excludedArtifacts>spring-boot-starter</excludedArtifacts>
            <failOnMissing>true</failOnMissing>
            <force>true</force>
            <fileTemplate>${project.basedir}/../notices.ftl</fileTemplate>
            <thirdPartyFilename>NOTICES</thirdPartyFilename>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
          <executions>
            <execution>
              <phase>package</phase>
              <goals>
                <goal>single</goal>
              </goals>
            </execution>
          </executions>
          <configuration>
            <descriptors>assembly.xml</descriptors>
            <formats>tar.gz</formats>
            <tarLongFileMode>posix</tarLongFileMode>
            <outputDirectory>${project.basedir}/../target</outputDirectory>
            <!-- Files keep their real times, by which the platform sees that its AOT cache is of an older jar. -->
            <outputTimestamp>-</outputTimestamp>
            <appendAssemblyId>false</appendAssemblyId>
            <attach>false</attach>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
