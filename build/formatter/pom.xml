<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>highwater</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>formatter</artifactId>
  <name>Highwater :: Build :: Formatter</name>
  <description>Checks the format of every Java file in the repository; `mvn -q -pl build/formatter compile exec:exec@apply` mends it</description>

  <dependencies>
    <dependency>
      <groupId>com.palantir.javaformat</groupId>
      <artifactId>palantir-java-format</artifactId>
      <version>${palantir-java-format.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <executable>java</executable>
        </configuration>
        <executions>
          <!-- Runs on the JDK whose syntax it formats. Maven itself may run on another one. -->
          <execution>
            <id>check</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${format.skip}</skip>
              <commandlineArgs>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp %classpath @formatter.options io.highwater.build.Formatter check "${project.basedir}/../.."</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>apply</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <commandlineArgs>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp %classpath @formatter.options io.highwater.build.Formatter apply "${project.basedir}/../.."</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
