<?xml version="1.0" encoding="UTF-8"?>
<extensions>
  <!-- Builds first what other modules wait for. The long tests of the broker then use the cores while others wait. -->
  <extension>
    <groupId>io.takari.maven</groupId>
    <artifactId>takari-smart-builder</artifactId>
    <version>1.2.0</version>
  </extension>
</extensions>
