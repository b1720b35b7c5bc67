<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.highwater</groupId>
    <artifactId>archives</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>platform-archive</artifactId>
  <packaging>pom</packaging>
  <name>Highwater :: Build :: Platform Archive</name>
  <description>All programs, with PostgreSQL and Redis for the system of the build</description>

  <properties>
    <archive.system>linux</archive.system>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The versions of Jetty and Jersey that Kafka Connect has. -->
      <dependency>
        <groupId>io.highwater</groupId>
        <artifactId>connect-worker</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- For the notices: Spring Boot adds it to each service. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-jarmode-tools</artifactId>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>broker-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>order-service</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>inventory-service</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>payment-service</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>saga-orchestrator</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>notification-service</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>outbox-relay</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>order-insights</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>console</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>connect-worker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>application-host</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.highwater</groupId>
      <artifactId>runner</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <finalName>highwater-${project.version}-${archive.system}-${os.arch}</finalName>
    <plugins>
      <!-- Spring Boot's own way to take its jars apart. Libraries that services share are then there once. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="target/programs"/>
                <apply executable="${java.home}/bin/java" dir="${project.basedir}" failonerror="true" ignoremissing="false">
                  <arg line="-Djarmode=tools -jar"/>
                  <srcfile/>
                  <arg line="extract --force --destination target/programs"/>
                  <file file="${io.highwater:order-service:jar}"/>
                  <file file="${io.highwater:inventory-service:jar}"/>
                  <file file="${io.highwater:payment-service:jar}"/>
                  <file file="${io.highwater:saga-orchestrator:jar}"/>
                  <file file="${io.highwater:notification-service:jar}"/>
                  <file file="${io.highwater:outbox-relay:jar}"/>
                  <file file="${io.highwater:order-insights:jar}"/>
                  <file file="${io.highwater:console:jar}"/>
                  <file file="${io.highwater:connect-worker:jar}"/>
                </apply>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>mac</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <archive.system>mac</archive.system>
      </properties>
    </profile>
  </profiles>
</project>
