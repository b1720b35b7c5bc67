<?xml version="1.0" encoding="UTF-8"?>
<!-- For try-libraries: adds the folder with the release to Maven's repositories. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
  <profiles>
    <profile>
      <id>highwater-release</id>
      <repositories>
        <repository>
          <id>highwater-release</id>
          <url>file://${env.HIGHWATER_RELEASE_FOLDER}</url>
        </repository>
      </repositories>
    </profile>
  </profiles>
  <activeProfiles>
    <activeProfile>highwater-release</activeProfile>
  </activeProfiles>
</settings>
