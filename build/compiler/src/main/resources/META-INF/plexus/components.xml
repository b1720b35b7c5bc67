<?xml version="1.0" encoding="UTF-8"?>
<!-- Not by annotation: Maven 3.8 cannot read them in classes of Java 17. -->
<component-set>
  <components>
    <component>
      <role>org.codehaus.plexus.compiler.Compiler</role>
      <role-hint>java</role-hint>
      <implementation>io.highwater.build.compiler.WarmCompiler</implementation>
    </component>
  </components>
</component-set>
