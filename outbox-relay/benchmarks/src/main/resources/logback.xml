<configuration>
  <!-- Standard output has the figures, and the answers of the application. -->
  <appender name="errors" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%date %level %logger %message%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.kafka" level="error"/>
  <root level="warn">
    <appender-ref ref="errors"/>
  </root>
</configuration>
