<?xml version="1.0" encoding="UTF-8"?>
<!-- Here and in the assemblies modes are stated: a checkout may have lost its run bits, or be closed to other users. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <files>
    <file>
      <source>README.md</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${checkout}/LICENSE</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>target/generated-sources/license/NOTICES</source>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <!-- Only the folder, for its mode. -->
    <fileSet>
      <directory>.</directory>
      <outputDirectory>.</outputDirectory>
      <excludes>
        <exclude>*/**</exclude>
      </excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>licenses/${artifact.artifactId}-${artifact.version}</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <excludes>
        <exclude>io.highwater:*</exclude>
      </excludes>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>%regex[(?i)(META-INF/)?(LICEN[CS]E|NOTICE|COPYING|COPYRIGHT).*]</include>
        </includes>
      </unpackOptions>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
  </dependencySets>
</component>
